namespace Praetor.Client;

public sealed partial class StreamChangesOptions
{
    /// <summary>The cursor of the last item that you have applied. Null starts with the whole state.</summary>
    public string? Cursor { get; set; }

    /// <inheritdoc cref="WatchOptions.ShouldRetry"/>
    public Func<PraetorException, bool>? ShouldRetry { get; set; }
}
