using Praetor.Foundation.Text;

namespace Praetor.Agent.Leaves;

/// <summary>Asks the agent for the leaf of a service.</summary>
public sealed record LeafQuery
{
    /// <summary>The name of the service, which need not be registered.</summary>
    public required string Service { get; init; }

    /// <summary>The caller's token, which needs <c>service:write</c>.</summary>
    public required string Token { get; init; }

    /// <summary>The index of the leaf that the caller has, to wait for the next one; 0 for an answer at once.</summary>
    public ulong Index { get; init; }

    /// <summary>How long to wait for the next leaf; zero for the longest time.</summary>
    public GoDuration Wait { get; init; }
}
