using System.Text.RegularExpressions;
using Xunit;

namespace Praetor.Conventions.Tests;

/// <summary>
/// A core is told the time and handed a <c>Random</c>; it does not wait, lock, log or do I/O. A list of banned symbols
/// holds for a whole project, and cores share theirs with their drivers, so this rule goes by directory, and by the
/// word
/// "Pure" in a file's documentation.
/// </summary>
public sealed partial class PureCores
{
    private static readonly string[] Directories =
    [
        "src/Praetor/Migration/Findings/",
        "src/Praetor.Acl/Authorizer/",
        "src/Praetor.Acl/Rules/",
        "src/Praetor.Consensus/Core/",
        "src/Praetor.Gossip/Coordinates/",
        "src/Praetor.Gossip/Serf/",
        "src/Praetor.Gossip/Swim/",
        "src/Praetor.Registrator/Containers/",
        "src/Praetor.Registrator/Services/",
        "src/Praetor.Mesh/",
        "src/Praetor.State/",
        "src/Praetor.Xds/Authorization/",
        "src/Praetor.Xds/EnvoyExtensions/",
        "src/Praetor.Xds/Gateways/",
        "src/Praetor.Xds/Resources/",
        "src/Praetor.Xds/Sidecars/",
    ];

    private static readonly string[] Exceptions =
    [
        // The file that the pool's driver keeps for Serf.
        "src/Praetor.Gossip/Serf/SnapshotFile.cs",
        // Where blocking queries wait for a commit. Nothing that is stored depends on them.
        "src/Praetor.State/Watches/WatchRegistry.cs",
        "src/Praetor.State/Watches/WatchSet.cs",
    ];

    [Fact]
    public void Core_does_not_read_a_clock_wait_lock_log_or_do_IO()
    {
        var cores = Repository
            .Files("src", ".cs")
            .Where(static file =>
                Directories.Any(directory => IsIn(file.Path, directory)) || SaysPure().IsMatch(file.Text)
            )
            .ToList();

        Assert.All(Directories.Concat(Exceptions), place => Assert.Contains(cores, file => IsIn(file.Path, place)));
        Assert.Empty(
            from file in cores
            where !Exceptions.Contains(file.Path)
            from line in file.Text.Split('\n').Index()
            let impure = Impure().Match(TextOrComment().Replace(line.Item, ""))
            where impure.Success
            select $"{file.Path}:{line.Index + 1}: {impure.Value} in a core; its driver does that, and passes the result"
        );
    }

    private static bool IsIn(string path, string place) => path.StartsWith(place, StringComparison.Ordinal);

    [GeneratedRegex(@"///.*\bPure[.:;]")]
    private static partial Regex SaysPure();

    [GeneratedRegex(@"""(?:[^""\\{]|\\.)*""|//.*")]
    private static partial Regex TextOrComment();

    [GeneratedRegex(
        @"\b(?:TimeProvider|Stopwatch|DateTime(?:Offset)?\.(?:UtcNow|Now|Today)|Environment\.\w+"
            + @"|Random\.Shared|new Random|RandomNumberGenerator|Guid\.NewGuid|IEntropy|IIdSource"
            + @"|await|async|(?:Value)?Task|TaskCompletionSource|CancellationToken|Channel(?:Reader|Writer)?|Thread|lock(?= \()"
            + @"|ILogger|Console|IDisk|File(?=\.(?!V3))|Directory(?=\.)|FileStream|Socket|ITransport\w*|IWebClient|IServerLink)\b"
    )]
    private static partial Regex Impure();
}
