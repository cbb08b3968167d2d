using Microsoft.Extensions.Logging;

namespace Praetor.Client;

/// <summary>
/// Logs in with an auth method, and again after half of the token's lifetime or when the token has been deleted. It
/// never logs out, because the agent needs the token of a registration to update the catalog after the process exits.
/// </summary>
internal sealed partial class LoginToken(string authMethod, TokenSource bearer, Dictionary<string, string> meta)
    : TokenSource($"{Guid.NewGuid()}")
{
    // Each login is a Raft write, and a follower may not know a new token yet.
    private static readonly TimeSpan IntervalMin = TimeSpan.FromSeconds(2);

    private readonly object _gate = new();
    private Issued? _current;
    private Task<string>? _login;
    private long _loginStarted;
    private string? _lastError;

    public override async Task<string?> GetAsync(ApiTransport transport, CancellationToken cancellationToken)
    {
        Task<string> login;
        lock (_gate)
        {
            var time = transport.Time;
            var used = _current is null ? 1 : time.GetElapsedTime(_current.Requested) / _current.Lifetime;
            var pause = _login is null ? TimeSpan.Zero : IntervalMin - time.GetElapsedTime(_loginStarted);
            var isDue = used >= 0.5 && pause <= TimeSpan.Zero;

            // During the pause, a request gets the error of a failed login, but never a token that has been rejected.
            if (_login is null || (_login.IsCompleted && isDue) || (_login.IsCompletedSuccessfully && used >= 1))
            {
                _login = Task.Run(() => LogInAsync(transport, pause), CancellationToken.None);
            }

            // A request does not wait for a renewal while the old token is valid.
            if (_current is not null && used < 1)
            {
                return _current.Secret;
            }

            login = _login;
        }

        return await login.WaitAsync(cancellationToken).ConfigureAwait(false);
    }

    public override void Reject(string? token)
    {
        lock (_gate)
        {
            _current = _current?.Secret == token ? null : _current;
        }
    }

    private async Task<string> LogInAsync(ApiTransport transport, TimeSpan pause)
    {
        if (pause > TimeSpan.Zero)
        {
            await Task.Delay(pause, transport.Time).ConfigureAwait(false);
        }

        var requested = transport.Time.GetTimestamp();
        lock (_gate)
        {
            _loginStarted = requested;
        }

        try
        {
            var proof = await bearer.GetAsync(transport, CancellationToken.None).ConfigureAwait(false);
            var token = await new AclClient(transport)
                .LoginAsync(
                    new()
                    {
                        AuthMethod = authMethod,
                        BearerToken = proof ?? "",
                        Meta = meta,
                    },
                    // The agent would not know a local token of another datacenter.
                    new()
                    {
                        Token = "",
                        Datacenter = "",
                        IsRenewal = true,
                    }
                )
                .ConfigureAwait(false);
            lock (_gate)
            {
                // Both times come from the server, so this host's clock may be wrong.
                _current = new(token.SecretId, requested, token.ExpirationTime - token.CreateTime ?? TimeSpan.MaxValue);
                _lastError = null;
            }

            return token.SecretId;
        }
        catch (PraetorException failure)
        {
            var level = failure.Message == _lastError ? LogLevel.Debug : LogLevel.Warning;
            LogLoginFailed(transport.Logger, level, authMethod, failure.Message);
            _lastError = failure.Message;
            throw;
        }
    }

    [LoggerMessage(EventId = 5, Message = "The login with the auth method {AuthMethod} failed: {Error}")]
    private static partial void LogLoginFailed(ILogger logger, LogLevel level, string authMethod, string error);

    private sealed record Issued(string Secret, long Requested, TimeSpan Lifetime);
}
