using Praetor.Cli.Hosts;
using Praetor.Cli.Running;

namespace Praetor.Cli.Tests.Hosts;

/// <summary>A host in a temporary directory, whose programs succeed unless a test says so.</summary>
internal sealed class TestHost : IDisposable
{
    private readonly DirectoryInfo _root = Directory.CreateTempSubdirectory();

    public TestHost() =>
        System = new()
        {
            Root = _root.FullName,
            IsPrivileged = true,
            RunAsync = command => Task.FromResult(Run(string.Join(' ', command))),
            SyncFile = static _ => { },
            Clock = TimeProvider.System,
        };

    public HostSystem System { get; }

    /// <summary>The command lines that were run.</summary>
    public List<string> Commands { get; } = [];

    /// <summary>A command line fails if it begins with one of these texts.</summary>
    public List<string> Failing { get; } = [];

    /// <summary>What every program prints.</summary>
    public string Output { get; set; } = "";

    /// <summary>The path and the text of each file.</summary>
    public List<string> Files() =>
        [
            .. _root
                .EnumerateFiles("*", SearchOption.AllDirectories)
                .Select(it => $"{it.FullName[_root.FullName.Length..]}: {File.ReadAllText(it.FullName)}")
                .Order(StringComparer.Ordinal),
        ];

    public void Dispose() => _root.Delete(recursive: true);

    private ProgramRun Run(string line)
    {
        Commands.Add(line);
        return new(
            Output,
            Failing.Exists(it => line.StartsWith(it, StringComparison.Ordinal)) ? $"{line}: failed" : null
        );
    }
}
