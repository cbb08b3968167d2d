namespace Praetor.Client;

/// <summary>A token that is read from a file or from the application's callback for each request.</summary>
internal sealed class ExternalToken(
    string key,
    string origin,
    string advice,
    Func<CancellationToken, ValueTask<string>> read
) : TokenSource(key)
{
    // Only a hanging file system or secret store takes this long.
    private static readonly TimeSpan ReadMax = TimeSpan.FromSeconds(10);

    private readonly object _gate = new();
    private Task<string>? _reading;

    public static ExternalToken FromFile(string path) =>
        new(path, $"the file {path}", "Check its file system.", _ => new(File.ReadAllText(path)));

    // A call that ignores its cancellation is abandoned, so that the next request calls again.
    public static ExternalToken FromCallback(Func<CancellationToken, ValueTask<string>> callback) =>
        new(
            $"{Guid.NewGuid()}",
            "the callback",
            "Let the callback cache the token.",
            deadline => new(Task.Run(() => callback(deadline).AsTask(), deadline).WaitAsync(deadline))
        );

    public override async Task<string?> GetAsync(ApiTransport transport, CancellationToken cancellationToken)
    {
        try
        {
            var token = await JoinReadAsync(transport.Time)
                .WaitAsync(ReadMax, transport.Time, cancellationToken)
                .ConfigureAwait(false);

            // A file is empty while it is being rewritten. Without a token the request would succeed, with empty lists.
            return string.IsNullOrWhiteSpace(token) ? throw new IOException("The token is empty.") : token.Trim();
        }
        catch (Exception failure)
        {
            // The application's callback can throw anything, and watches and locks must outlast that.
            cancellationToken.ThrowIfCancellationRequested();
            var reason = failure is TimeoutException or OperationCanceledException
                ? $"Reading timed out. {advice}"
                : failure.Message;
            throw new PraetorDeniedException($"The token cannot be read from {origin}: {reason}", failure);
        }
    }

    // Opening a file blocks its thread. Concurrent requests share one read, so a hanging file blocks only one thread.
    private Task<string> JoinReadAsync(TimeProvider time)
    {
        lock (_gate)
        {
            return _reading = _reading is { IsCompleted: false } ? _reading : Task.Run(() => ReadAsync(time));
        }
    }

    private async Task<string> ReadAsync(TimeProvider time)
    {
        using var deadline = new CancellationTokenSource(ReadMax, time);
        return await read(deadline.Token).ConfigureAwait(false);
    }
}
