namespace Praetor.Foundation.Limits;

/// <summary>Makes each continuation of a request queue for a slot of the request's client.</summary>
/// <remarks>
/// Most of a request's work comes after an await: decoding follows the arrival of the body, and a blocking query runs
/// again after each change. With this context the handlers need no code for that. A task that outlives its request
/// moves to the plain thread pool at its next await.
/// </remarks>
internal sealed class RequestContext(QueueClient client, RequestKind kind) : SynchronizationContext, IDisposable
{
    private volatile bool _hasEnded;

    public QueueClient Client => client;

    /// <summary>Call it from an async method, which restores the context of its caller when it first awaits.</summary>
    public static RequestContext Enter(QueueClient client, RequestKind kind)
    {
        var context = new RequestContext(client, kind);
        SetSynchronizationContext(context);
        return context;
    }

    public override SynchronizationContext CreateCopy() => this;

    public override void Post(SendOrPostCallback d, object? state)
    {
        if (_hasEnded)
        {
#pragma warning disable VSTHRD001 // This is how the base class queues work to the thread pool.
            base.Post(d, state);
#pragma warning restore VSTHRD001
        }
        else
        {
            client.Continue(kind, () => RunInSlot(d, state));
        }
    }

    /// <summary>
    /// Also leaves the context, so that the port's code continues on this thread instead of being queued.
    /// </summary>
    public void Dispose()
    {
        _hasEnded = true;
        SetSynchronizationContext(null);
    }

    private void RunInSlot(SendOrPostCallback continuation, object? state)
    {
        var began = client.Now;
        SetSynchronizationContext(this);
        try
        {
            continuation(state);
        }
        finally
        {
            SetSynchronizationContext(null);
            client.ReleaseSlot(kind, began);
        }
    }
}
