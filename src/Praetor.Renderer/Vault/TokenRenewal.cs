using System.Net;
using Microsoft.Extensions.Logging;
using Praetor.Renderer.Queries;
using Praetor.Renderer.Running;
using Praetor.Renderer.Settings;

namespace Praetor.Renderer.Vault;

/// <summary>
/// Renews this process's Vault token, and logs in again before a token from a login expires. It is a query without a
/// value, so that it gets the same retries as other Vault queries.
/// </summary>
internal sealed class TokenRenewal(ILogger log) : Query("vault.token", ServerKind.Vault)
{
    private const string Path = "auth/token/renew-self";

    // A token that cannot be renewed may be replaced in its file by one that can.
    private static readonly TimeSpan LookInterval = TimeSpan.FromSeconds(15);

    private string _rejected = "";
    private TimeSpan _lease;
    private bool _logsInAgain;

    public static bool IsWanted(SettingValues values) =>
        values.Get("vault.enabled", values.Has("vault.address"))
        && values.Get("vault.renew_token", !values.Has("vault.vault_agent_token_file"));

    public override async Task<Reading> ReadAsync(Servers servers, ulong index, CancellationToken cancellationToken)
    {
        var vault = servers.Vault;
        var token = await vault.TokenAsync(_logsInAgain, cancellationToken);
        (_lease, _logsInAgain) = (_logsInAgain ? TimeSpan.Zero : _lease, false);
        if (token.Length == 0 || token == _rejected)
        {
            return new Reading(null, index + 1, LookInterval);
        }

        var response = await vault.SendAsync(Path, [], token, cancellationToken);
        if (response.Status is HttpStatusCode.BadRequest or HttpStatusCode.Forbidden)
        {
            // The queries report it if the token does not work either.
            log.LogTokenNotRenewed(response.Text.Trim());
            // Each login replaces all leased secrets. A token that was never renewable, such as a batch token, is
            // therefore used for most of its lifetime.
            var untilLogin = vault.LogsIn && _lease == TimeSpan.Zero ? vault.UntilNextLogin : LookInterval;
            (_rejected, _logsInAgain) = (token, vault.LogsIn && untilLogin is not null);
            return new Reading(null, index + 1, LeaseTimes.Bounded(untilLogin ?? LookInterval));
        }

        var granted = JsonRecords.Parse(VaultAccess.GetBody(response, Path), LeaseTimes.GetLease);
        (_logsInAgain, _lease) = (vault.LogsIn && LeaseTimes.IsEnding(_lease, granted), granted);
        return new Reading(null, index + 1, granted > TimeSpan.Zero ? LeaseTimes.UntilRenewal(granted) : LookInterval);
    }

    public override object? Decode(byte[] body) => null;
}
