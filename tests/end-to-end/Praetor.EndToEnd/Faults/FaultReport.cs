using System.Globalization;
using Praetor.EndToEnd.Processes;
using Praetor.TestKit.Histories;

namespace Praetor.EndToEnd.Faults;

/// <summary>
/// What a person needs after a failure, in artifacts/faults: the faults with their times, the servers' logs, the
/// history.
/// </summary>
internal sealed class FaultReport(FaultyCluster cluster, History history) : IDisposable
{
    private readonly List<string> _faults = [];

    public void Add(string fault) =>
        _faults.Add(string.Create(CultureInfo.InvariantCulture, $"{DateTime.UtcNow:O} [{history.Call()}] {fault}"));

    public void Dispose()
    {
        var directory = Directory.CreateDirectory(Path.Combine(Repository.Root, "artifacts/faults")).FullName;
        File.WriteAllLines(Path.Combine(directory, "faults.txt"), _faults);
        File.WriteAllLines(
            Path.Combine(directory, "history.txt"),
            history
                .Operations.OrderBy(static operation => operation.Called)
                .Select(static operation => $"{operation.Key} {operation}")
        );
        foreach (var (server, at) in cluster.Servers.Select(static (server, at) => (server, at)))
        {
            File.WriteAllText(Path.Combine(directory, $"s{at}.log"), server.Process.Output + server.Process.Errors);
        }
    }
}
