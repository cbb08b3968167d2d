namespace Praetor.Proxy.Listeners;

/// <summary>
/// Limits the connections of one proxy whose client is not yet known. An unfinished hello holds up to 32 KiB; after it,
/// OpenSSL reserves the length that a message announces, up to 175 KB. The oldest gives way to a new one: refusing the
/// new one would let a stranger lock all callers out with idle connections. From any thread.
/// </summary>
internal sealed class OpenHandshakes
{
    // Twice the connections that a cluster takes by default, so that a burst of real callers fits.
    private const int CountMax = 2048;

    // Guards _open, in which the oldest is first.
    private readonly Lock _gate = new();
    private readonly LinkedList<Downstream> _open = [];

    /// <summary>
    /// Counts a connection until <see cref="Leave"/> gets its place. The caller closes the displaced one.
    /// </summary>
    public (LinkedListNode<Downstream> Place, Downstream? Displaced) Enter(Downstream connection)
    {
        lock (_gate)
        {
            var oldest = _open.Count < CountMax ? null : _open.First;
            if (oldest is not null)
            {
                _open.Remove(oldest);
            }

            return (_open.AddLast(connection), oldest?.Value);
        }
    }

    public void Leave(LinkedListNode<Downstream> place)
    {
        lock (_gate)
        {
            place.List?.Remove(place);
        }
    }
}
