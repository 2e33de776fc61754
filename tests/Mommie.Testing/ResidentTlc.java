import java.io.BufferedOutputStream;
import java.io.BufferedReader;
import java.io.File;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;

/**
 * Runs TLC once per line of standard input, which holds its arguments, separated by tabs. The only argument is the
 * path of tla2tools.jar. Prints "@ready" first, and "@exit CODE" after each run.
 */
public final class ResidentTlc {
  public static void main(String[] args) throws Exception {
    URL jar = new File(args[0]).toURI().toURL();
    var input = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
    var output =
        new PrintStream(
            new BufferedOutputStream(new FileOutputStream(FileDescriptor.out)), false, StandardCharsets.UTF_8);
    System.setOut(output);
    System.setErr(output);
    // TLC exits the JVM on some errors.
    Runtime.getRuntime().addShutdownHook(new Thread(output::flush));
    output.println("@ready");
    output.flush();
    for (String line = input.readLine(); line != null; line = input.readLine()) {
      output.println("\n@exit " + run(jar, line.split("\t")));
      output.flush();
    }
    System.exit(0);
  }

  /** Does what tlc2.TLC.main does, in a new class loader, so that no static state of TLC survives a run. */
  private static Object run(URL jar, String[] arguments) throws Exception {
    try (var loader = new URLClassLoader(new URL[] {jar}, ClassLoader.getPlatformClassLoader())) {
      Thread.currentThread().setContextClassLoader(loader);
      Class<?> type = loader.loadClass("tlc2.TLC");
      Object tlc = type.getConstructor().newInstance();
      if (!(Boolean) type.getMethod("handleParameters", String[].class).invoke(tlc, (Object) arguments)) {
        return 1;
      }
      Object error = type.getMethod("process").invoke(tlc);
      return loader
          .loadClass("tlc2.output.EC$ExitStatus")
          .getMethod("errorConstantToExitStatus", int.class)
          .invoke(null, error);
    }
  }
}
