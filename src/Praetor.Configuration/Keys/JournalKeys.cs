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
            "The memory for the journal's events, up to 512; 0 turns the journal off."
        )
        .ServerOnly()
        .HasEffect();

    public static readonly ConfigKey<GoDuration> AgeMax = Keys.Duration(
            "journal.max_age",
            "720h",
            "How long an event is kept."
        )
        .ServerOnly()
        .HasEffect();

    public static readonly ConfigKey<IReadOnlyList<string>> Keep = Keys.List(
            "journal.keep_values",
            "The prefixes of the keys whose old values are kept, until others are set through the API. The empty prefix, which -dev names, is every key."
        )
        .ServerOnly()
        .HasEffect();

    public static readonly ConfigKey<IReadOnlyList<string>> Except = Keys.List(
            "journal.except_values",
            "The prefixes that are excepted from those; vault/ if it is not set."
        )
        .ServerOnly()
        .HasEffect();

    /// <summary>All keys declared here.</summary>
    public static KeyGroup Group => Keys;
}
