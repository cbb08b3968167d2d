namespace Praetor.Foundation.Limits;

/// <summary>
/// What one connection, request or stream has of the <see cref="MemoryAccount"/>. Its owner disposes it exactly once.
/// Disposing the default does nothing.
/// </summary>
public readonly struct MemoryLease : IDisposable
{
    private readonly MemoryAccount? _account;
    private readonly long _bytes;
    private readonly (ClientCounts<object> Reserve, object Client)? _reserved;

    internal MemoryLease(MemoryAccount account, long bytes)
    {
        _account = account;
        _bytes = bytes;
    }

    internal MemoryLease(ClientCounts<object> reserve, object client) => _reserved = (reserve, client);

    public void Dispose()
    {
        _account?.Release(_bytes);
        if (_reserved is var (reserve, client))
        {
            reserve.Leave(client);
        }
    }
}
