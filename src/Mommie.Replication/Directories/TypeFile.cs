using Mommie.Replication.Codecs;
using Mommie.Runtime.Modules.Logs;
using Mommie.Runtime.Modules.Plans;

namespace Mommie.Replication.Directories;

/// <summary>The description of the stored types, in a replica's directory or beside a backup. It may be absent.</summary>
internal sealed record TypeFile(string Path)
{
    private const string Name = "types.json";

    public static TypeFile In(string directory) => new(System.IO.Path.Combine(directory, Name));

    public static TypeFile Beside(string backup) => new($"{backup}.{Name}");

    /// <exception cref="InvalidDataException">The file cannot be read, or is damaged.</exception>
    public TypeDescription? Read()
    {
        try
        {
            return File.Exists(Path) ? TypeDescription.Read(PlanText.ToUtf8(File.ReadAllBytes(Path))) : null;
        }
        catch (Exception e)
            when (e is IOException or UnauthorizedAccessException or InvalidDataException or ArgumentException)
        {
            throw new InvalidDataException($"{Path} cannot be read: {e.Message.TrimEnd('.')}", e);
        }
    }

    /// <summary>Null also if it is damaged, which must not keep a rescue from saving the data.</summary>
    public TypeDescription? TryRead()
    {
        try
        {
            return Read();
        }
        catch (InvalidDataException)
        {
            return null;
        }
    }

    /// <summary>Writes it atomically and durably. Null deletes it, so that no description outlives its data.</summary>
    public void Write(TypeDescription? description)
    {
        if (description is null)
        {
            File.Delete(Path);
        }
        else
        {
            Disk.Replace(Path, description.Write());
        }
    }
}
