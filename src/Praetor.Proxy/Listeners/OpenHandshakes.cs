namespace Praetor.Proxy.Listeners;

/// <summary>
/// Limits the unauthenticated connections of one proxy. An incomplete ClientHello holds up to 32 KiB. After that,
/// OpenSSL allocates the length that a message announces, up to 175 KB. At the limit, the oldest connection is closed.
/// Rejecting new connections instead would let an attacker lock out all clients with idle connections. Thread-safe.
/// </summary>
internal sealed class OpenHandshakes
{
    // Twice Envoy's default connection limit for a cluster, so that a burst of legitimate clients fits.
    private const int CountMax = 2048;

    // Guards _open, in which the oldest is first.
    private readonly Lock _gate = new();
    private readonly LinkedList<Downstream> _open = [];

    /// <summary>
    /// Counts a connection until its place is passed to <see cref="Leave"/>. The caller must close the displaced
    /// connection.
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
