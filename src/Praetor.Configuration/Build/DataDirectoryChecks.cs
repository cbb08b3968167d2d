using Praetor.Foundation.Files;
using Praetor.Foundation.Text;

namespace Praetor.Configuration.Build;

/// <summary>Validates the data directory, which need not exist yet.</summary>
internal static class DataDirectoryChecks
{
    /// <summary>Where Consul before 0.6 kept its log, in a format that no later version reads.</summary>
    private const string OldLogDirectory = "mdb";

    public static IEnumerable<ConfigProblem> All(string path, IConfigFiles files)
    {
        if (files.Examine(path, out _) == ConfigPathKind.File)
        {
            yield return new($"data_dir {GoQuote.Quote(path)} is not a directory", "data_dir");
        }

        var oldLog = Path.Combine(path, OldLogDirectory);
        if (files.Examine(oldLog, out _) != ConfigPathKind.Unreadable)
        {
            yield return new(
                $"CRITICAL: Deprecated data folder found at {GoQuote.Quote(oldLog)}!\n"
                    + "Consul will refuse to boot with this directory present.\n"
                    + "See https://www.consul.io/docs/upgrade-specific.html for more information.",
                "data_dir"
            );
        }
    }
}
