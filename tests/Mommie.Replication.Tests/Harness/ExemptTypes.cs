using Mommie.Replication;

// These tests host state machines that are not plain data, on purpose.
[assembly: PlainData(
    typeof(Format4ServiceTests),
    typeof(Format5ServiceTests),
    typeof(FormatTests),
    typeof(LoanMachine),
    typeof(RobustnessTests),
    typeof(Mommie.Replication.Tests.Simulating.ServiceSimulationTests),
    typeof(TestCommand)
)]
