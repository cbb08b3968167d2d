using Praetor.Configuration.Schema;
using Praetor.Foundation.Text;

namespace Praetor.Configuration.Keys;

/// <summary>The keys under <c>journal</c>, which Consul does not have.</summary>
internal static class JournalKeys
{
    private static readonly KeyGroup Keys = new();

    public static readonly ConfigKey<int> SizeMax = Keys.Integer(
            "journal.max_size_mb",
            16,
            "The memory for the change history, in MiB, up to 512. 0 disables the change history."
        )
        .ServerOnly()
        .Explain("The minimum is 0.")
        .HasEffect();

    public static readonly ConfigKey<GoDuration> AgeMax = Keys.Duration(
            "journal.max_age",
            "720h",
            "How long the change history keeps an event."
        )
        .ServerOnly()
        .Explain("The minimum is 1s.")
        .HasEffect();

    public static readonly ConfigKey<IReadOnlyList<string>> Keep = Keys.List(
            "journal.keep_values",
            "The KV prefixes for which the change history keeps old values. This list takes precedence over "
                + "`praetor settings journal`. The empty prefix matches every key, and is the default with -dev."
        )
        .ServerOnly()
        .HasEffect();

    public static readonly ConfigKey<IReadOnlyList<string>> Except = Keys.List(
            "journal.except_values",
            "The KV prefixes that are excluded from journal.keep_values. This list takes precedence over "
                + "`praetor settings journal`. The default is vault/."
        )
        .ServerOnly()
        .HasEffect();

    public static KeyGroup Group => Keys;
}
