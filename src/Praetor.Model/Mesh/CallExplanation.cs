using Praetor.Foundation.Wire;

namespace Praetor.Model.Mesh;

/// <summary>What a call from one service to another depends on: the answer of <c>/v1/praetor/mesh/explain</c>.</summary>
[JsonRecord]
public sealed partial record CallExplanation
{
    /// <summary>In the order in which they should be repaired.</summary>
    public IReadOnlyList<CallStep>? Steps { get; init; }
}

/// <summary>One condition of a call, and whether it holds.</summary>
[JsonRecord]
public sealed partial record CallStep
{
    /// <summary>As that of a check. A condition that could not be examined is a warning.</summary>
    public string Status { get; init; } = "";

    /// <summary>A fixed name for scripts and translations, such as <c>intention-denies</c>. Its first word names the condition.</summary>
    public string Kind { get; init; } = "";

    /// <summary>The service that the step is about. After a redirect or a split it may be neither end of the call.</summary>
    public string Service { get; init; } = "";

    /// <summary>One sentence, the same for all steps of a kind.</summary>
    public string Text { get; init; } = "";

    /// <summary>Names, counts, and texts of checks or proxies.</summary>
    public string Detail { get; init; } = "";

    public string Remedy { get; init; } = "";
}
