namespace Praetor.Client;

/// <summary>Where a change stream starts, and which failures it outlasts.</summary>
public sealed partial class StreamChangesOptions : RequestOptions
{
    /// <summary>The cursor of the last item that you have applied. Null starts with the whole state.</summary>
    public string? Cursor { get; set; }

    /// <inheritdoc cref="WatchOptions.ShouldRetry"/>
    public Func<PraetorException, bool>? ShouldRetry { get; set; }
}
