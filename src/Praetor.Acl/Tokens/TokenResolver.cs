using System.Net;
using Microsoft.Extensions.Logging;
using Praetor.Acl.Authorizer;
using Praetor.Acl.Rules;
using Praetor.Foundation.Limits;
using Praetor.Foundation.Loops;
using Praetor.Foundation.Text;
using Praetor.Model.Rpc;
using Permissions = Praetor.Acl.Authorizer.Authorizer;

namespace Praetor.Acl.Tokens;

/// <summary>
/// Resolves a token's secret to its permissions, before a request has any effect. The process shares one thread-safe
/// instance.
/// </summary>
/// <remarks>
/// <list type="number">
/// <item>While ACLs are disabled, every token may do everything, even an unknown token.</item>
/// <item>The agent's recovery token needs no server.</item>
/// <item>Cached permissions apply until the token or any role or policy changes in the state, a server's reply is
/// stale, or the token expires.</item>
/// <item>Otherwise the token is looked up (<see cref="TokenLookup"/>), and its rules are merged unless they are the
/// same as before.</item>
/// <item>If no server responds and no reply is cached, the down policy decides.</item>
/// </list>
/// </remarks>
public sealed class TokenResolver : IDisposable
{
    // Matches the size of the reply cache. Consul's 1,024 is too small, because the tokens of waiting requests are
    // checked four times a second and must all fit.
    private const int ClientGenerationSize = 10_240;

    // Secrets are UUIDs. A huge one is not sent to a server, where a failed call would count as an outage.
    private const int SecretLengthMax = 1024;

    // The tokens in use in a large cluster. Any other token costs a lookup. A usual token takes 1 KiB in each of the two
    // generations.
    private static readonly int GenerationSize = (int)
        Math.Clamp(MemoryShares.OfCaches.Tokens.Bytes / 2048, ClientGenerationSize, 32_768);

    // How long a client remembers that its servers have ACLs disabled, as in Consul.
    private static readonly TimeSpan DisabledTtl = TimeSpan.FromSeconds(30);

    private readonly TokenSeams _seams;
    private readonly ILogger _logger;
    private readonly RuleSets _ruleSets;
    private readonly ChildTasks _tasks;
    private readonly TokenWatches _watches;
    private readonly TokenMetrics _metrics;
    private volatile Decisions _decisions;

    public TokenResolver(AclSettings settings, TokenSeams seams)
    {
        (Settings, _seams) = (settings, seams);
        _logger = seams.Loggers.CreateLogger<TokenResolver>();
        _ruleSets = new RuleSets(settings.AllowsByDefault);
        _tasks = new ChildTasks(_logger);
        _decisions = CreateDecisions();
        _watches = new TokenWatches(this, _tasks, seams.Time);
        _metrics = new TokenMetrics(seams.Meters, seams.Time);
    }

    public AclSettings Settings { get; }

    public bool IsEnabled => Settings.Enabled;

    public AgentTokens AgentTokens => _seams.AgentTokens;

    /// <summary>Runs the calls to servers and the checks of watched tokens until stopping.</summary>
    public Task RunAsync(CancellationToken stopping) => _tasks.RunAsync(stopping);

    /// <summary>
    /// Returns the token's permissions, or an error for an unknown token. A cache hit neither waits nor allocates.
    /// </summary>
    /// <param name="secret">Empty for the anonymous token.</param>
    /// <param name="cancellationToken">Ends the wait for a server.</param>
    public ValueTask<RpcResult<Permissions>> ResolveAsync(string secret, CancellationToken cancellationToken)
    {
        if (!IsEnabled)
        {
            return new(Permissions.ManageAll);
        }

        if (Cached(secret) is { } permissions)
        {
            _metrics.Hit();
            return new(permissions);
        }

        return LookUpAsync(OrAnonymous(secret), cancellationToken);
    }

    /// <summary>
    /// Returns all permissions if this is the secret with which the servers call each other, and otherwise null.
    /// <see cref="ResolveAsync"/> rejects that secret, because every snapshot contains it and no list of tokens shows it.
    /// </summary>
    public Permissions? ResolveServerSecret(string secret) =>
        IsEnabled && SecretText.Matches(secret, _seams.State?.UnconfirmedView.ServerSecret ?? "")
            ? new Permissions(Permissions.ManageAll.Rules, "server-management-token")
            : null;

    /// <summary>
    /// Identifies the sender of a request for the fair queue, from what this agent knows without waiting.
    /// </summary>
    public ClientId GetClient(string secret, IPAddress? address)
    {
        var withoutToken = ClientId.FromAddress(
            address,
            Settings.AllowsByDefault ? ClientLevel.Normal : ClientLevel.Anonymous
        );
        if (secret is "" or AnonymousToken.Secret || secret.Length > SecretLengthMax)
        {
            return withoutToken;
        }

        if (_decisions.Resolved.Find(secret) is { } known)
        {
            return ClientId.FromToken(known.Permissions.AccessorId);
        }

        var view = _seams.State?.UnconfirmedView;
        if (view?.Token(secret) is { } token)
        {
            return ClientId.FromToken(token.AccessorID);
        }

        // A client agent forwards most requests without resolving their tokens, so it cannot tell that a token is
        // invalid.
        var isInvalid =
            view is { HasAllTokens: true }
            && !SecretText.Matches(secret, view.ServerSecret)
            && !SecretText.Matches(secret, AgentTokens[AgentTokenKind.AgentRecovery]);
        return isInvalid ? withoutToken : ClientId.FromAddress(address);
    }

    /// <summary>Resolves a token in the background, so that <see cref="GetClient"/> knows it from then on.</summary>
    public void Recognize(string secret)
    {
        if (secret is not ("" or AnonymousToken.Secret))
        {
            _tasks.Begin(stopping => ResolveAsync(secret, stopping).AsTask());
        }
    }

    /// <summary>Whether the token still exists and has the same rules as when the request was authorized.</summary>
    public async ValueTask<bool> StillHasAsync(
        string secret,
        Permissions permissions,
        CancellationToken cancellationToken
    ) =>
        (await ResolveAsync(secret, cancellationToken)).TryGet(out var present, out _)
        && present.HasSameRules(permissions);

    /// <summary>Watches a token for changes while a request blocks or streams.</summary>
    /// <param name="secret">Empty for the anonymous token.</param>
    /// <param name="permissions">The permissions that authorized the request.</param>
    public TokenWatch Watch(string secret, Permissions permissions) =>
        IsEnabled ? _watches.Add(secret, permissions) : default;

    /// <summary>
    /// Drops all that servers have said about tokens, because the agent now uses another cluster. A lookup that is
    /// under way stores its result in the dropped caches.
    /// </summary>
    public void ForgetAll() => _decisions = CreateDecisions();

    public void Dispose() => _metrics.Dispose();

    /// <summary>Performs steps 2 and 3 of the class's remarks. Returns null if the token must be looked up.</summary>
    internal Permissions? Cached(string secret)
    {
        if (SecretText.Matches(secret, AgentTokens[AgentTokenKind.AgentRecovery]))
        {
            return RecoveryPermissions;
        }

        return
            _decisions.Resolved.Find(OrAnonymous(secret)) is { } known
            && (_seams.State is null || known.HoldsIn(_seams.State))
            && (known.Found.StaleAt == Timestamps.Never || _seams.Time.GetTimestamp() < known.Found.StaleAt)
            && !IsExpired(known.Found)
            ? known.Permissions
            : null;
    }

    private Decisions CreateDecisions() =>
        new(
            new(_seams.State is null ? ClientGenerationSize : GenerationSize),
            new RemoteAcls(Settings, _seams, _tasks, _logger)
        );

    private Permissions RecoveryPermissions =>
        field ??= new(
            new RuleSet(
                [
                    new Rule(AclResource.Agent, _seams.NodeName, IsPrefix: false, RuleLevel.Write),
                    new Rule(AclResource.Node, default, IsPrefix: true, RuleLevel.Read),
                ],
                allowsByDefault: false
            ),
            $"agent-recovery:{_seams.NodeName}"
        );

    private async ValueTask<RpcResult<Permissions>> LookUpAsync(string secret, CancellationToken cancellationToken)
    {
        var decisions = _decisions;
        if (_seams.Time.GetTimestamp() < decisions.DisabledUntil)
        {
            return Permissions.ManageAll;
        }

        if (secret is "allow" or "deny" or "manage" || secret.Length > SecretLengthMax)
        {
            return secret.Length > SecretLengthMax ? RpcError.TokenNotFound : TokenErrors.Root;
        }

        using var timed = _metrics.Missed();
        // A token that was resolved before is not new: if it is missing, it was deleted.
        if (_seams.State is not null && decisions.Resolved.Find(secret) is null)
        {
            await _seams.State.AwaitTokenAsync(secret, cancellationToken);
        }

        // Read the version before the view. Cached permissions may be newer than their version, but never older.
        var version = _seams.State?.Version;
        var view = _seams.State is { } state ? await state.ViewAsync(cancellationToken) : null;
        if (SecretText.Matches(secret, view?.ServerSecret ?? ""))
        {
            return TokenErrors.ServerSecret;
        }

        var lookup = new TokenLookup(secret, view, decisions.Remote, _seams.Datacenter);
        if ((await lookup.RunAsync(cancellationToken)).TryGet(out var found, out var error) && !IsExpired(found))
        {
            return view?.IsOutdated(found.Token) == true ? RpcError.NoLeader : Keep(decisions, secret, found, version);
        }

        decisions.Resolved.Remove(secret);
        return Unresolved(decisions, error ?? RpcError.TokenNotFound);
    }

    private RpcResult<Permissions> Keep(Decisions decisions, string secret, FoundToken found, (long, ulong)? version)
    {
        var before = decisions.Resolved.Find(secret);
        var merged =
            before is not null && RuleSets.HaveSameTexts(before.Found.Sources, found.Sources)
                ? before.Permissions.Rules
                : _ruleSets.Get(found.Sources);
        if (!merged.TryGet(out var rules, out var error))
        {
            return error;
        }

        var permissions = new Permissions(rules, found.Token.AccessorID)
        {
            Token = found.Token,
            Sources = found.Sources,
            HoldsInAllDatacenters = !found.IsLimited && !Settings.AllowsByDefault,
        };
        return decisions.Resolved.Set(secret, new Resolved(found, permissions, version)).Permissions;
    }

    private RpcResult<Permissions> Unresolved(Decisions decisions, RpcError error)
    {
        // ACLs may be enabled on clients before their servers. A server does not allow everything just because the
        // primary datacenter has ACLs disabled.
        if (error.IsAclDisabled && _seams.State is null)
        {
            decisions.DisabledUntil = _seams.Time.TimestampAfter(DisabledTtl);
            return Permissions.ManageAll;
        }

        var allows = Settings.ExtendsCache ? Settings.AllowsByDefault : Settings.DownPolicy == "allow";
        return error.IsOutage || error.IsAclDisabled
            ? new Permissions(new RuleSet([], allows), "primary-dc-down")
            : error;
    }

    private bool IsExpired(FoundToken found) =>
        found.Token.ExpirationTime is not null && found.Token.IsExpired(_seams.Time.GetUtcNow());

    private static string OrAnonymous(string secret) => secret.Length == 0 ? AnonymousToken.Secret : secret;

    /// <summary>All that this resolver has learned from one cluster.</summary>
    private sealed record Decisions(BoundedCache<string, Resolved> Resolved, RemoteAcls Remote)
    {
        /// <summary>The timestamp until which the servers count as having ACLs disabled.</summary>
        public long DisabledUntil
        {
            get => Volatile.Read(ref field);
            set => Volatile.Write(ref field, value);
        } = long.MinValue;
    }

    private sealed record Resolved(FoundToken Found, Permissions Permissions, (long Epoch, ulong Index)? Version)
    {
        // An index at which the permissions were confirmed. If a racing thread writes an older index, that only costs
        // another comparison.
        private ulong _confirmedAt = Version?.Index ?? 0;

        /// <summary>
        /// Whether the cached permissions are still valid. Every login writes a token, which must not invalidate all
        /// other cached tokens.
        /// </summary>
        public bool HoldsIn(IAclState state)
        {
            var present = state.Version;
            if (Version is not { } resolved || resolved.Epoch != present.Epoch)
            {
                return false;
            }

            if (present.Index != Volatile.Read(ref _confirmedAt))
            {
                if (!state.IsUnchangedSince(Found.Token.SecretID, resolved))
                {
                    return false;
                }

                Volatile.Write(ref _confirmedAt, present.Index);
            }

            return true;
        }
    }
}
