namespace Praetor.Proxy.Upstreams.Http2;

/// <summary>
/// The requests that wait for a stream to one host, in the order of their arrival. A connection takes requests from the
/// front when it has room, so only those requests wake up. The cluster's limit of requests bounds the queue. Thread-safe.
/// </summary>
internal sealed class WaitingRequests
{
    // A thread may take this lock while it holds the lock of a connection, but not the reverse.
    private readonly Lock _gate = new();
    private readonly LinkedList<Request> _requests = [];
    private volatile bool _hasAny;

    public bool HasAny => _hasAny;

    /// <summary>
    /// Completes with the connection on which the stream has been opened. The headers must stay valid until then. The
    /// task is cancelled only if the stream has not been opened.
    /// </summary>
    public async Task<Http2Connection> WaitAsync(
        Http2Stream stream,
        Http2RequestHead head,
        CancellationToken cancellationToken
    )
    {
        var place = new LinkedListNode<Request>(new(stream, head));
        lock (_gate)
        {
            _requests.AddLast(place);
            _hasAny = true;
        }

        await using var cancellation = cancellationToken.Register(() =>
        {
            lock (_gate)
            {
                if (place.List is not null)
                {
                    RemoveLocked(place).SetCanceled(cancellationToken);
                }
            }
        });
        return await place.Value.Opened.Task;
    }

    /// <summary>Opens as many streams as a connection accepts. The caller holds the lock of that connection.</summary>
    public void MoveTo(Http2Connection connection)
    {
        if (!_hasAny)
        {
            return;
        }

        lock (_gate)
        {
            while (_requests.First is { } first)
            {
                try
                {
                    if (!connection.Session.TryOpen(first.Value.Stream, first.Value.Head))
                    {
                        return;
                    }

                    RemoveLocked(first).SetResult(connection);
                }
                catch (Exception unsupported) when (unsupported is FormatException or IOException)
                {
                    // The upstream does not accept this request, which does not concern the other requests.
                    RemoveLocked(first).SetException(unsupported);
                }
            }
        }
    }

    public void FailAll(Exception failure)
    {
        lock (_gate)
        {
            while (_requests.First is { } first)
            {
                RemoveLocked(first).SetException(failure);
            }
        }
    }

    private TaskCompletionSource<Http2Connection> RemoveLocked(LinkedListNode<Request> place)
    {
        _requests.Remove(place);
        _hasAny = _requests.Count > 0;
        return place.Value.Opened;
    }

    private sealed record Request(Http2Stream Stream, Http2RequestHead Head)
    {
        public TaskCompletionSource<Http2Connection> Opened { get; } =
            new(TaskCreationOptions.RunContinuationsAsynchronously);
    }
}
