using Praetor.Foundation.Wire;

namespace Praetor.Model.Mesh;

/// <summary>
/// What a call from one service to another depends on: the response of <c>/v1/praetor/mesh/explain</c>.
/// </summary>
[JsonRecord]
public sealed partial record CallExplanation
{
    /// <summary>The conditions that the call depends on, in the order in which you should repair them.</summary>
    public IReadOnlyList<CallStep>? Steps { get; init; }
}

/// <summary>One condition of a call, and whether it holds.</summary>
[JsonRecord]
public sealed partial record CallStep
{
    /// <summary>The status of a step for which nothing was observed. It does not change an exit code.</summary>
    public const string Unknown = "unknown";

    /// <summary>
    /// The result, which is <c>passing</c>, <c>warning</c>, <c>critical</c>, or <c>unknown</c> if no calls were
    /// observed. A condition that could not be examined is a warning.
    /// </summary>
    public string Status { get; init; } = "";

    /// <summary>
    /// A fixed name for scripts and translations, such as <c>intention-denies</c>. Its first word names the condition.
    /// </summary>
    public string Kind { get; init; } = "";

    /// <summary>
    /// The service that the step describes. After a redirect or a split, this can be a service other than the source or
    /// destination.
    /// </summary>
    public string Service { get; init; } = "";

    /// <summary>A sentence that states the result. For the kind <c>cause</c>, it is the problem of a finding.</summary>
    public string Text { get; init; } = "";

    /// <summary>Supporting facts, such as names, counts, and the output of checks or proxies.</summary>
    public string Detail { get; init; } = "";

    /// <summary>What to do if the condition does not hold.</summary>
    public string Remedy { get; init; } = "";
}
