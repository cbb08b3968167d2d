namespace Praetor.RestClient.Requests;

/// <summary>
/// Holds a client's ACL token, and reads the token file again on request. This class is thread-safe.
/// </summary>
/// <param name="readFile">Returns the current token, or throws <see cref="ApiException"/>. It may block.</param>
/// <param name="time">The clock for the timeout of a reload.</param>
internal sealed class TokenSource(Func<string> readFile, TimeProvider time)
{
    // Only a hanging file system takes this long. The first read has no timeout, because the file may be a pipe from a
    // program that prompts for a password.
    private static readonly TimeSpan ReloadMax = TimeSpan.FromSeconds(10);

    private volatile string _current = readFile();

    // Guards the field below.
    private readonly Lock _gate = new();
    private Task _reading = Task.CompletedTask;

    /// <summary>The latest token, or an empty string if there is none.</summary>
    public string Current => _current;

    /// <summary>Reads the file again, and returns whether the token now differs from the denied token.</summary>
    public async Task<bool> TryReplaceAsync(string denied, CancellationToken cancellationToken)
    {
        try
        {
            await JoinReadAsync().WaitAsync(ReloadMax, time, cancellationToken);
        }
        catch (Exception failure) when (failure is ApiException or TimeoutException)
        {
            // The file may be empty during a rewrite, or removed on purpose. The caller reports the agent's denial.
        }

        return _current != denied;
    }

    // A hanging file blocks a thread forever, so the read has its own thread, and concurrent requests share the read.
    private Task JoinReadAsync()
    {
        lock (_gate)
        {
            if (_reading.IsCompleted)
            {
                _reading = Task.Factory.StartNew(
                    Reload,
                    CancellationToken.None,
                    TaskCreationOptions.LongRunning,
                    TaskScheduler.Default
                );
            }

            return _reading;
        }
    }

    private void Reload() => _current = readFile();
}
