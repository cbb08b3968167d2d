using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Logging.Abstractions;
using Praetor.Acl.Tokens;
using Praetor.Agent.Loops;
using Praetor.Configuration;
using Praetor.Foundation.Storage;

namespace Praetor.Agent.Tokens;

/// <summary>
/// Manages the agent's ACL tokens. A token from the API overrides the configuration until the next restart or reload,
/// or permanently with <c>acl.enable_token_persistence</c>. Thread-safe.
/// </summary>
/// <param name="tokens">Where the other parts of the process read the tokens.</param>
/// <param name="disk">Where tokens are persisted if the configuration asks for it. Null in dev mode.</param>
/// <param name="logger">Gets the kinds of tokens, never their secrets.</param>
public sealed partial class AgentTokenStore(AgentTokens tokens, IDisk? disk, ILogger<AgentTokenStore> logger)
{
    private readonly SerialQueue _queue = new();

    // Only the queue's jobs change these fields once the queue is running.
    private SortedList<AgentTokenKind, string> _fromApi = [];
    private IDisk? _persistence;
    private volatile string _clusterDns = "";

    /// <summary>Raised after a token has changed, by one thread at a time. Handlers must not wait.</summary>
    public event Action? Changed;

    /// <summary>The token for DNS queries: the agent's own, or else the cluster's, or else the default token.</summary>
    public string DnsToken =>
        Array.Find([tokens[AgentTokenKind.Dns], _clusterDns], static it => it.Length > 0)
        ?? tokens[AgentTokenKind.Default];

    /// <summary>The token for the agent's own requests.</summary>
    internal string OwnToken =>
        tokens[AgentTokenKind.Agent] is { Length: > 0 } own ? own : tokens[AgentTokenKind.Default];

    /// <summary>Persists a token and uses it from now on.</summary>
    /// <returns>Why it could not be persisted, in which case nothing has changed; null if it is in use.</returns>
    public ValueTask<string?> SetAsync(AgentTokenKind kind, string secret, CancellationToken cancellationToken) =>
        _queue.EnqueueAsync(() => PersistAndUseAsync(kind, secret), cancellationToken);

    /// <summary>Reads <see cref="OwnToken"/> for the requests that an agent sends before its store exists.</summary>
    internal static string OwnTokenAtStart(AclConfig config, IDisk disk)
    {
        var store = new AgentTokenStore(new AgentTokens(), disk, NullLogger<AgentTokenStore>.Instance);
        store.Load(config);
        return store.OwnToken;
    }

    /// <summary>Loads the configured and the persisted tokens. Call it before the loop starts.</summary>
    /// <exception cref="StorageException">The disk fails.</exception>
    internal void Load(AclConfig config)
    {
        _persistence = config.PersistsTokens ? disk : null;
        Configure(config, _persistence is null ? [] : TokenFile.Read(_persistence));
    }

    /// <summary>Applies the tokens of a reloaded configuration.</summary>
    internal async ValueTask ReloadAsync(AclConfig config) =>
        await _queue.EnqueueAsync(
            () =>
            {
                try
                {
                    Load(config);
                }
                catch (StorageException)
                {
                    // A failing disk must not take away the tokens that are in use. Configure logs the failure.
                    Configure(config, persisted: null);
                }

                return ValueTask.FromResult(true);
            },
            CancellationToken.None
        );

    /// <summary>
    /// Replaces a secret that came from <c>auto_config</c>. A token from a file or from the API is kept.
    /// </summary>
    internal async ValueTask ReplaceAsync(
        AgentTokenKind kind,
        (string Old, string New) secrets,
        CancellationToken cancellationToken
    ) =>
        await _queue.EnqueueAsync(
            () =>
            {
                Use(kind, tokens[kind] == secrets.Old ? secrets.New : tokens[kind]);
                return ValueTask.FromResult(true);
            },
            cancellationToken
        );

    /// <summary>Sets the DNS token from the servers. The secret is empty if the cluster has no such token.</summary>
    internal async ValueTask UseClusterDnsAsync(string secret, CancellationToken cancellationToken) =>
        await _queue.EnqueueAsync(
            () =>
            {
                _clusterDns = secret;
                Changed?.Invoke();
                return ValueTask.FromResult(true);
            },
            cancellationToken
        );

    /// <summary>Applies changes one at a time until the agent stops.</summary>
    internal Task RunAsync(CancellationToken stopping) => _queue.RunAsync(stopping);

    private async ValueTask<string?> PersistAndUseAsync(AgentTokenKind kind, string secret)
    {
        var changed = new SortedList<AgentTokenKind, string>(_fromApi) { [kind] = secret };
        try
        {
            await (_persistence is null ? ValueTask.CompletedTask : TokenFile.WriteAsync(_persistence, changed));
        }
        catch (StorageException broken)
        {
            return $"failed to persist tokens: {broken.Message}";
        }

        _fromApi = changed;
        Use(kind, secret);
        LogUpdated(logger, kind);
        return null;
    }

    private void Configure(AclConfig config, SortedList<AgentTokenKind, string>? persisted)
    {
        if (persisted is null)
        {
            LogDamaged(logger, TokenFile.Name);
        }

        var before = _fromApi;
        _fromApi = persisted ?? before;
        Configure(AgentTokenKind.Default, config.DefaultToken, before);
        Configure(AgentTokenKind.Agent, config.Agent, before);
        Configure(AgentTokenKind.AgentRecovery, config.AgentRecovery, before);
        Configure(AgentTokenKind.Replication, config.Replication, before);
        Configure(AgentTokenKind.ConfigFileRegistration, config.ConfigFileRegistration, before);
        Configure(AgentTokenKind.Dns, config.Dns, before);
    }

    private void Configure(AgentTokenKind kind, string configured, SortedList<AgentTokenKind, string> before)
    {
        if (before.GetValueOrDefault(kind, "").Length > 0 && !_fromApi.ContainsKey(kind) && tokens[kind] != configured)
        {
            LogDropped(logger, kind);
        }

        var secret = _fromApi.GetValueOrDefault(kind) is { Length: > 0 } set ? set : configured;
        if (configured.Length > 0 && secret != configured)
        {
            LogOverridden(logger, kind);
        }

        Use(kind, secret);
    }

    private void Use(AgentTokenKind kind, string secret)
    {
        if (tokens[kind] != secret)
        {
            tokens.Set(kind, secret);
            Changed?.Invoke();
        }
    }

    [LoggerMessage(LogLevel.Information, "Updated agent's ACL token: token={Kind}")]
    private static partial void LogUpdated(ILogger logger, AgentTokenKind kind);

    [LoggerMessage(
        LogLevel.Warning,
        "An ACL token is both configured and persisted. The agent uses the persisted token: token={Kind}"
    )]
    private static partial void LogOverridden(ILogger logger, AgentTokenKind kind);

    [LoggerMessage(
        LogLevel.Error,
        "The persisted tokens cannot be read. The agent uses its configured ACL tokens and those already in use: file={File}"
    )]
    private static partial void LogDamaged(ILogger logger, string file);

    [LoggerMessage(
        LogLevel.Warning,
        "The reload discarded an ACL token that was set through the API. "
            + "Set acl.enable_token_persistence to keep such tokens: token={Kind}"
    )]
    private static partial void LogDropped(ILogger logger, AgentTokenKind kind);
}
