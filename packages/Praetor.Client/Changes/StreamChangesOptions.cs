namespace Praetor.Client;

public sealed partial class StreamChangesOptions
{
    /// <summary>The cursor of the last item that you have applied. Null starts with the whole state.</summary>
    public string? Cursor { get; set; }

    /// <summary>
    /// Called for each failure: true retries after up to 5 seconds, false throws it. Null retries the same failures as
    /// <see cref="WatchOptions.ShouldRetry"/>, and also a denied request if the stream has been open before.
    /// </summary>
    public Func<PraetorException, bool>? ShouldRetry { get; set; }
}
