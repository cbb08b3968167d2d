namespace Praetor.Migration.Findings;

/// <summary>What a finding means for the migration. The report lists findings in this order.</summary>
internal enum Severity
{
    /// <summary>Something that works under Consul would stop working, or would lose its protection.</summary>
    WouldBreak,

    /// <summary>The feature would still work, but not as it does in Consul.</summary>
    BehavesDifferently,

    /// <summary>The command could not read what it needs for a decision.</summary>
    NotChecked,
}

/// <summary>One thing that the operator must know before the migration. No text may contain a secret.</summary>
/// <param name="Area">One of <see cref="Areas"/>.</param>
/// <param name="Subject">The kind and the name of the object, such as <c>service-defaults "web"</c>.</param>
/// <param name="Problem">
/// Describes the problem. The text should not repeat the subject, because the report prints equal problems once, with
/// all their subjects.
/// </param>
internal sealed record Finding(Severity Severity, string Area, string Subject, string Problem, string Remedy);

/// <summary>The values of <c>Area</c> in the JSON output. Scripts depend on them.</summary>
internal static class Areas
{
    public const string Version = "version";
    public const string Acl = "acl";
    public const string Catalog = "catalog";
    public const string ConfigEntries = "config-entries";
    public const string Intentions = "intentions";
    public const string State = "state";
    public const string CA = "ca";
    public const string Configuration = "configuration";
}
