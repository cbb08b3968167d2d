using Praetor.Renderer.Queries;
using Praetor.Renderer.Sharing;

namespace Praetor.Renderer.Running;

/// <summary>What other tasks tell the render loop.</summary>
internal abstract record RenderEvent
{
    /// <summary>A query has a new value. The body is null unless deduplication needs it.</summary>
    public sealed record Fetched(Query Query, object? Value, byte[]? Body) : RenderEvent;

    /// <summary>A query has failed, and is not tried again.</summary>
    public sealed record QueryFailed(Query Query, string Message) : RenderEvent;

    /// <summary>This process has taken or lost the lock of a template.</summary>
    public sealed record LockChanged(TemplateLock Lock, bool IsHeld) : RenderEvent;

    /// <summary>The process has received a signal that neither ends nor reloads it.</summary>
    public sealed record Signalled(int Number) : RenderEvent;
}
