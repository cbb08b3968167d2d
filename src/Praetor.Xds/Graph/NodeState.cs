namespace Praetor.Xds.Graph;

/// <summary>
/// The value and the status of a node at one moment. The graph replaces a state only if the new state differs.
/// </summary>
internal sealed record NodeState
{
    // Notes need a length limit, because they can quote user input.
    private const int NoteLengthMax = 512;

    /// <summary>The latest value, which stays if a query fails or a rendering is too large; null before the first.</summary>
    public object? Value { get; init; }

    /// <summary>
    /// Whether the node still waits for the result of a query. Nothing that depends on the node is sent meanwhile.
    /// </summary>
    public bool IsWaiting { get; init; }

    /// <summary>
    /// Whether something is left out because of an error. A proxy then keeps the resources that it has.
    /// </summary>
    public bool IsPartial { get; init; }

    /// <summary>Whether the servers have rejected the last query as invalid, so that waiting does not help.</summary>
    public bool IsInvalid { get; init; }

    /// <summary>Whether the last attempt has failed, so that the value may be outdated.</summary>
    public bool HasFailed { get; init; }

    /// <summary>The messages for the operator about this node and about all nodes that it has read.</summary>
    public IReadOnlyList<string> Notes { get; init; } = [];

    /// <summary>The size of the node, including all nodes that it has read.</summary>
    public long Bytes { get; init; }

    /// <summary>
    /// The graph sets the version. A reader remembers the version instead of the state, because the state would keep
    /// the old value in memory.
    /// </summary>
    public long Version { get; set; }

    /// <summary>Shortens a long note by removing its middle, because the end contains the cause.</summary>
    public static string Shorten(string note)
    {
        return note.Length <= NoteLengthMax
            ? note
            : $"{note[..Boundary(NoteLengthMax / 2)]}...{note[Boundary(note.Length - (NoteLengthMax / 2) + 1)..]}";

        int Boundary(int at) => char.IsLowSurrogate(note[at]) ? at - 1 : at;
    }

    /// <summary>The state after an error, with the last good value.</summary>
    public NodeState Failed(NodeKey key, string cause) =>
        this with
        {
            IsWaiting = false,
            HasFailed = true,
            IsPartial = Value is null,
            Notes = [Shorten($"{key.Subject}: {cause}")],
        };

    /// <summary>
    /// A state also differs if its size has doubled. The readers would otherwise keep counting the old size.
    /// </summary>
    public bool IsSameAs(NodeState other, NodeKey key) =>
        (IsWaiting, IsPartial) == (other.IsWaiting, other.IsPartial)
        && long.Log2(Bytes) == long.Log2(other.Bytes)
        && Notes.SequenceEqual(other.Notes, StringComparer.Ordinal)
        && (Value is null || other.Value is null ? Value == other.Value : key.IsSame(Value, other.Value));
}
