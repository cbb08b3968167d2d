namespace Praetor.Client;

/// <summary>A client's ACL token, or the file that contains it. The file is read for each request.</summary>
internal sealed class TokenSource(string? token, string? file)
{
    // Only a hanging file system takes this long.
    private static readonly TimeSpan ReadMax = TimeSpan.FromSeconds(10);

    private readonly object _gate = new();
    private Task<string>? _reading;

    /// <summary>Equal for two sources that always have the same token.</summary>
    public string? Key => string.IsNullOrEmpty(file) ? token : file;

    public async Task<string?> ReadAsync(CancellationToken cancellationToken)
    {
        if (string.IsNullOrEmpty(file))
        {
            return token;
        }

        try
        {
            var current = (
                await JoinReadAsync(file).WaitAsync(ReadMax, cancellationToken).ConfigureAwait(false)
            ).Trim();
            // The file is being rewritten. Without a token the request would succeed, with empty lists.
            return current.Length > 0 ? current : throw new IOException($"{file} is empty.");
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            throw new PraetorDeniedException($"The token file cannot be read: {failure.Message}", failure);
        }
        catch (TimeoutException)
        {
            var failure = new IOException($"Reading {file} has taken more than {ReadMax}. Check its file system.");
            throw new PraetorDeniedException($"The token file cannot be read: {failure.Message}", failure);
        }
    }

    // Opening a file blocks its thread. Concurrent requests share one read, so a hanging file blocks only one thread.
    private Task<string> JoinReadAsync(string path)
    {
        lock (_gate)
        {
            return _reading = _reading is { IsCompleted: false } ? _reading : Task.Run(() => File.ReadAllText(path));
        }
    }
}
