using System.Text.Json;
using Praetor.Renderer.Queries;

namespace Praetor.Renderer.Vault;

/// <summary>
/// Times the next request for one secret. Vault revokes a lease together with the token that has created it, so a
/// leased secret is also due as soon as the process has another token:
/// https://developer.hashicorp.com/vault/docs/concepts/lease.
/// </summary>
internal sealed class SecretTimer
{
    // Looking at the token sends no request, unless a login is due.
    private static readonly TimeSpan LookInterval = TimeSpan.FromSeconds(1);

    // The token whose end also revokes the secret. Empty if there is none.
    private string _owner = "";
    private (long At, TimeSpan Pause) _scheduled;

    /// <summary>Notes which token has fetched the secret in a response.</summary>
    public void Own(byte[] response, string token) => _owner = JsonRecords.Parse(response, EndsWithToken) ? token : "";

    /// <summary>Makes the secret due after a pause. Returns the time until the query must be called again.</summary>
    public TimeSpan Schedule(TimeSpan pause, TimeProvider time)
    {
        _scheduled = (time.GetTimestamp(), pause);
        return _owner.Length == 0 || pause < LookInterval ? pause : LookInterval;
    }

    /// <summary>Whether the process no longer uses the token that has leased the secret.</summary>
    public async Task<bool> HasLostOwnerAsync(VaultAccess vault, CancellationToken cancellationToken) =>
        _owner.Length > 0
        // A token file is empty for a moment while another program rewrites it.
        && await vault.TokenAsync(logsInAgain: false, cancellationToken) is { Length: > 0 } token
        && token != _owner;

    /// <summary>The time until the query must be called again. Null if the secret is due.</summary>
    public TimeSpan? FindPause(TimeProvider time) =>
        _owner.Length > 0 && _scheduled.Pause - time.GetElapsedTime(_scheduled.At) is { Ticks: > 0 } left
            ? TimeSpan.FromTicks(Math.Min(left.Ticks, LookInterval.Ticks))
            : null;

    private static bool EndsWithToken(JsonElement secret) =>
        secret.At("lease_id").Text().Length > 0
        || (!secret.At("auth").IsAbsent() && secret.At("auth").At("orphan").ValueKind != JsonValueKind.True);
}
