using Praetor.Model.Acl;

namespace Praetor.Server.Acl.Login.Oidc;

/// <summary>
/// Holds one auth method's OIDC logins that await the provider's callback. The logins are kept only in the leader's
/// memory.
/// </summary>
internal sealed class PendingLogins(TimeProvider time)
{
    /// <summary>
    /// Anyone may begin a login. Above this limit, the oldest login is dropped. Rejecting new logins would let one
    /// burst block all logins for minutes.
    /// </summary>
    public const int CountMax = 4096;

    // Gives the user enough time to enter a password and a second factor.
    private static readonly TimeSpan AgeMax = TimeSpan.FromMinutes(10);

    // Guards the list, which is in the order of age.
    private readonly Lock _gate = new();
    private readonly List<(PendingLogin Login, long BegunAt)> _logins = [];

    public void Add(PendingLogin login)
    {
        lock (_gate)
        {
            RemoveExpiredLocked();
            if (_logins.Count == CountMax)
            {
                _logins.RemoveAt(0);
            }

            _logins.Add((login, time.GetTimestamp()));
        }
    }

    /// <summary>
    /// Removes and returns the login with this state, so that a state is used once; null if there is none.
    /// </summary>
    public PendingLogin? Take(string state)
    {
        lock (_gate)
        {
            RemoveExpiredLocked();
            var index = _logins.FindIndex(entry => entry.Login.State == state);
            if (index < 0)
            {
                return null;
            }

            var login = _logins[index].Login;
            _logins.RemoveAt(index);
            return login;
        }
    }

    private void RemoveExpiredLocked() =>
        _logins.RemoveRange(0, _logins.TakeWhile(entry => time.GetElapsedTime(entry.BegunAt) >= AgeMax).Count());
}

/// <summary>An OIDC login that has begun and awaits the provider's callback.</summary>
internal sealed class PendingLogin
{
    public required OidcAuthUrlParameters Request { get; init; }

    /// <summary>Identifies the login in the provider's redirect.</summary>
    public required string State { get; init; }

    /// <summary>Ties the ID token to this login.</summary>
    public required string Nonce { get; init; }

    /// <summary>Ties the code to this login (PKCE, RFC 7636); empty if the auth method turns that off.</summary>
    public required string Verifier { get; init; }
}
