using Praetor.Configuration.Keys;
using Praetor.Model.Journal;

namespace Praetor.Configuration.Build;

/// <summary>Reads and checks the block <c>journal</c>.</summary>
internal static class JournalBuild
{
    // The whole journal is written with each snapshot, and a query may look at all of it.
    private const int MegabytesMax = 512;

    public static JournalSettings Read(ConfigReader read, List<ConfigProblem> problems)
    {
        var prefixes = new JournalPrefixes
        {
            Keep = read.DevMode && !read.IsSet(JournalKeys.Keep) ? [""] : read.Get(JournalKeys.Keep),
            Except = read.IsSet(JournalKeys.Except) ? read.Get(JournalKeys.Except) : ["vault/"],
        };
        var (megabytes, ageMax) = (read.Get(JournalKeys.SizeMax), read.Get(JournalKeys.AgeMax).ToTimeSpan());
        var fault =
            megabytes is < 0 or > MegabytesMax ? $"max_size_mb must be between 0 and {MegabytesMax}"
            : ageMax < TimeSpan.FromSeconds(1) ? "max_age must be at least 1s"
            : prefixes.Fault();
        if (fault is not null)
        {
            problems.Add(new ConfigProblem($"journal: {fault}", "journal"));
        }

        return new JournalSettings((long)megabytes << 20, ageMax, prefixes)
        {
            Local = new()
            {
                Keep = read.IsSet(JournalKeys.Keep) ? prefixes.Keep : null,
                Except = read.IsSet(JournalKeys.Except) ? prefixes.Except : null,
            },
        };
    }
}
