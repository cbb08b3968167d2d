using System.Globalization;
using Grpc.Core;
using Praetor.Acl.Authorizer;
using Praetor.Foundation.Text;
using Praetor.Model;
using Praetor.Model.Catalog;
using Praetor.Model.Mesh;
using Praetor.Model.Proxies;
using Praetor.Xds.Graph;
using Praetor.Xds.Resources;
using Praetor.Xds.Secrets;
using Praetor.Xds.Sidecars;

namespace Praetor.Xds.Delta;

/// <summary>
/// Tracks the registration and the resources of a stream's proxy, and authorizes the stream. Only the stream's loop may
/// use it.
/// </summary>
/// <remarks>
/// The stream's token needs <c>service:write</c> on the proxy's identity. As in Consul, a local proxy's resources are
/// rendered with the token of its registration, and a catalog proxy's resources with the stream's token. The stream
/// closes if the permissions of either token change.
/// </remarks>
internal sealed class ServedProxy : IDisposable
{
    // Limits the names that a proxy sends, because they are stored before the stream is authorized. The value is four
    // times the maximum length of a DNS name.
    private const int NameLengthMax = 1024;

    private static readonly (uint, uint) OldestEnvoy = (1, 23);

    // How long a proxy waits for late inputs before it is updated without them. A change usually takes milliseconds.
    // The first wait is longer, because a reconnecting gateway may need thousands of leaf certificates, and would stop
    // serving the services that are late.
    private static readonly TimeSpan ChangeWaitMax = TimeSpan.FromSeconds(3);
    private static readonly TimeSpan FirstWaitMax = TimeSpan.FromMinutes(2);

    private readonly XdsServer _server;
    private readonly TokenLease _caller;
    private readonly Action _wake;
    private readonly string _node;
    private readonly string _build;
    private readonly bool _isOutdated;
    private readonly Version? _envoyVersion;
    private readonly NodeLease _registrations;
    private ProxyRegistration? _registration;
    private TokenLease? _reader;
    private NodeLease? _resources;
    private NodeLease? _overdue;
    private (FallbackListener Key, NodeLease Lease)? _fallback;
    private SessionLimit.Session? _session;
    private ProxyTraffic? _traffic;
    private (string Service, string Kind) _described = ("", "");
    private bool _wasComplete;
    private bool _isRegistered;
    private bool _hasNoListener;
    private GatewayCertificate? _certificate;
    private (IssuedCert Leaf, string SigningKeyId) _acknowledged = (IssuedCert.Empty, "");

    /// <exception cref="RpcException">A name is too long, Envoy is too old, or permission is denied.</exception>
    public ServedProxy(XdsServer server, ProxyNode node, TokenLease caller, Action wake)
    {
        (_server, _caller, _wake, Id) = (server, caller, wake, node.Id);
        var named = node.Metadata?.Fields.GetValueOrDefault("node_name")?.Text ?? "";
        _node = server.Sessions is null || NameCase.Same(named, server.NodeName) ? "" : named;
        if (Id.Length + _node.Length + node.UserAgent.Length + node.UserAgentVersion.Length > NameLengthMax)
        {
            throw StreamEnds.LongName;
        }

        var version = node.Build?.Version is { } it
            ? string.Create(CultureInfo.InvariantCulture, $"{it.Major}.{it.Minor}.{it.Patch}")
            : "";
        if (
            node is { UserAgent: "envoy", Build.Version: { } envoy }
            && (envoy.Major, envoy.Minor).CompareTo(OldestEnvoy) < 0
        )
        {
            throw StreamEnds.TooOld(version);
        }

        if (_node.Length > 0 && !MayServeAny(caller.Permissions))
        {
            throw StreamEnds.Denied(caller.Permissions.Denial(AclResource.Service, AclAccess.Write));
        }

        _build = $"{node.UserAgent} {(version.Length > 0 ? version : node.UserAgentVersion)}".Trim();
        IsBuiltIn = node.UserAgent == ProxyStatus.BuiltIn;
        _isOutdated = IsBuiltIn && node.UserAgentVersion != Release.Version;
        _envoyVersion = node.UserAgent == "envoy" && Version.TryParse(version, out var parsed) ? parsed : null;
        var registered = new RegisteredProxy(Id, _node)
        {
            CertificateForm = IsBuiltIn ? CertificateForm.Inline : CertificateForm.Secrets,
        };
        _registrations = server.Graph.Follow(registered, caller.Secret, caller.Permissions, wake);
    }

    /// <summary>The proxy's service ID.</summary>
    public string Id { get; }

    /// <summary>Whether the proxy belongs to another node, and can therefore use any server.</summary>
    public bool IsRemote => _node.Length > 0;

    /// <summary>Whether the proxy identifies itself as the built-in proxy, which can report its traffic.</summary>
    public bool IsBuiltIn { get; }

    /// <summary>
    /// Explains why the proxy is waiting, or what is wrong with its resources, as of the last update.
    /// </summary>
    public IReadOnlyList<string> Notes { get; private set; } = [];

    /// <summary>Whether the proxy was still waiting for its configuration at the last update.</summary>
    public bool IsWaiting { get; private set; }

    /// <inheritdoc cref="ProxyTraffic.ListenError"/>
    public string ListenError => _traffic?.ListenError ?? "";

    public static bool MayServeAny(Authorizer permissions) =>
        permissions.AllowsAny(AclResource.Service, AclAccess.Write);

    /// <summary>Returns the proxy's current resources, or null while they are not ready.</summary>
    /// <param name="waited">How long the proxy has been waiting for its configuration.</param>
    /// <param name="aborted">Cancelled when the gRPC call ends.</param>
    /// <exception cref="RpcException">The stream must end.</exception>
    public async ValueTask<(ResourceSet Resources, bool IsPartial)?> UpdateAsync(
        TimeSpan waited,
        CancellationToken aborted
    )
    {
        if (_caller.HasChanged || _reader?.HasChanged == true)
        {
            await CheckPermissionsAsync(aborted);
        }

        if (_session?.IsDrained == true)
        {
            throw StreamEnds.TooManyStreams;
        }

        var found = _registrations.Read();
        var registration = found.IsWaiting ? null : (ProxyRegistration?)found.Value;
        Notes = found.Notes;
        _isRegistered =
            registration is not null && (registration == _registration || await TryFollowAsync(registration, aborted));
        HoldSession(isNeeded: _isRegistered);

        // Wait before releasing the queries, because a proxy disappears briefly when it is registered again.
        if (!_isRegistered && waited >= ChangeWaitMax)
        {
            Unfollow();
        }

        var state = _isRegistered ? _resources?.Read() : null;
        IsWaiting = state is not { IsWaiting: false, Value: not null };
        _wasComplete |= !IsWaiting;
        state =
            ReadOverdue(IsWaiting && _isRegistered && waited >= (_wasComplete ? ChangeWaitMax : FirstWaitMax)) ?? state;
        Notes = state?.Notes ?? Notes;
        return state is not { IsWaiting: false, Value: ResourceSet resources } ? null
            : resources.Rejection is { } rejection ? throw StreamEnds.Rejected(rejection)
            : (resources, state.IsPartial);
    }

    /// <summary>
    /// Renders the last accepted public listener with the current intentions. Returns null if there is none.
    /// The built-in proxy gets none: it closes a listener that it rejects, and the fallback would open that listener without
    /// the rejected filter.
    /// </summary>
    /// <param name="source">See <see cref="DeltaSession.FallbackSource"/>.</param>
    public XdsResource? ReadFallback(FallbackSource? source)
    {
        if (IsBuiltIn || source is null || _registration is not { } proxy || _reader is not { } reader)
        {
            ReleaseFallback();
            return null;
        }

        var key = new FallbackListener(proxy, source);
        if (_fallback?.Key != key)
        {
            ReleaseFallback();
        }

        _fallback ??= (key, _server.Graph.Follow(key, reader.Secret, reader.Permissions, _wake));
        return _fallback.Value.Lease.Read() is { IsWaiting: false, Value: XdsResource listener } ? listener : null;
    }

    /// <summary>Call this before each response, because the token watch reports changes with a delay.</summary>
    /// <exception cref="RpcException">A token's permissions have changed since the resources were rendered.</exception>
    public async ValueTask CheckPermissionsAsync(CancellationToken aborted)
    {
        var callerHolds = await _caller.HoldsAsync(aborted);
        if (callerHolds && (_reader is null || await _reader.HoldsAsync(aborted)))
        {
            return;
        }

        _isRegistered = false;
        throw _node.Length == 0 && (await _server.Tokens.ResolveAsync(_caller.Secret, aborted)).Error is { } error
            ? StreamEnds.Unresolved(error)
            : StreamEnds.PermissionsChanged;
    }

    /// <summary>Records that the proxy has accepted all of these resources.</summary>
    public void Acknowledged(ResourceSet resources)
    {
        _hasNoListener = resources[ResourceType.Listener].Count == 0;
        _certificate = resources.Certificate;
        if (resources.Leaf is { } leaf && leaf.CertPEM != _acknowledged.Leaf.CertPEM)
        {
            _acknowledged = (leaf, _server.ReadSigningKey(leaf));
        }
    }

    /// <summary>
    /// Stores the proxy's traffic report. The report is decoded only if the stream is authorized for the proxy.
    /// </summary>
    public void TakeTraffic(ProxyNode? node) =>
        _traffic =
            _isRegistered && node?.Metadata?.Fields.GetValueOrDefault(ProxyTraffic.TypeUrl) is { } field
                ? ProxyTraffic.FromText(field.Text)
                : null;

    public ProxyStatus Describe() =>
        new()
        {
            ID = Id,
            Node = _node.Length > 0 ? _node : _server.NodeName,
            Service = _described.Service,
            Kind = _described.Kind,
            Build = _build,
            IsOutdated = _isOutdated,
            SigningKeyID = _acknowledged.SigningKeyId,
            ValidBefore = _acknowledged.Leaf.ValidBefore,
            Traffic = _traffic?.Counts is [_, ..] counts ? counts : null,
            CountsOpen = _traffic?.CountsOpen ?? false,
            OpenInbound = _traffic?.OpenInbound ?? 0,
            HasNoListener = (_hasNoListener && _described.Kind != ServiceKinds.ConnectProxy) || ListenError.Length > 0,
            Certificate = new[] { _certificate, _traffic?.Certificate }.MinBy(static it => it?.NotAfter),
        };

    public void Dispose()
    {
        if (_isRegistered && _node.Length == 0 && _reader is { } reader && _registration is { } registration)
        {
            var kept = _server.Graph.Follow(
                CreateResourcesKey(registration),
                reader.Secret,
                reader.Permissions,
                static () => { }
            );
            _server.Kept.Keep(Id, kept);
        }

        _session?.Dispose();
        Unfollow();
        _registrations.Dispose();
    }

    private void ReleaseFallback()
    {
        _fallback?.Lease.Dispose();
        _fallback = null;
    }

    private void Unfollow()
    {
        ReleaseFallback();
        _overdue?.Dispose();
        _resources?.Dispose();
        _reader?.Dispose();
        (_registration, _overdue, _resources, _reader) = (null, null, null, null);
    }

    private async ValueTask<bool> TryFollowAsync(ProxyRegistration registration, CancellationToken aborted)
    {
        Admit(registration);
        var opened = await TokenLease.OpenAsync(_server.Tokens, registration.Token ?? _caller.Secret, _wake, aborted);
        if (!opened.TryGet(out var reader, out var error))
        {
            Notes = [$"the token that {GoQuote.Quote(Id)} is registered with: {error.Text}"];
            return false;
        }

        using var oldReader = _reader;
        using var old = _resources;
        using var oldOverdue = _overdue;
        (_registration, _reader, _overdue, _wasComplete) = (registration, reader, null, false);
        _described = (registration.Identity, registration.Service.Kind);
        _resources = _server.Graph.Follow(CreateResourcesKey(registration), reader.Secret, reader.Permissions, _wake);

        // Read before the old resources are released, so that the queries that both need keep running.
        _resources.Read();
        return true;
    }

    /// <summary>
    /// Reads the resources without the late parts. Otherwise the owner of any upstream could keep the proxy waiting
    /// forever, by changing subsets faster than they are looked up.
    /// </summary>
    private NodeState? ReadOverdue(bool isOverdue)
    {
        if (isOverdue && _reader is { } reader && _registration is { } proxy)
        {
            _overdue ??= _server.Graph.Follow(
                CreateResourcesKey(proxy) with
                {
                    IsOverdue = true,
                },
                reader.Secret,
                reader.Permissions,
                _wake
            );
            return _overdue.Read();
        }

        _overdue?.Dispose();
        _overdue = null;
        return null;
    }

    private ProxyResources CreateResourcesKey(ProxyRegistration registration) =>
        new(registration) { EnvoyVersion = _envoyVersion };

    private void Admit(ProxyRegistration registration)
    {
        if (registration.Service.Kind == ServiceKinds.Typical)
        {
            throw StreamEnds.NoProxy;
        }

        if (_caller.Permissions.RequireServiceWrite(registration.Identity) is { } denial)
        {
            _isRegistered = false;
            throw StreamEnds.Denied(denial);
        }

        HoldSession(isNeeded: true);
    }

    /// <summary>
    /// Opens or releases the stream's session. Only a registered proxy may hold a session, because the session limit is
    /// computed from the number of registered proxies.
    /// </summary>
    private void HoldSession(bool isNeeded)
    {
        if (!isNeeded)
        {
            _session?.Dispose();
            _session = null;
        }
        else if (_node.Length > 0 && _server is { BalancesStreams: true, Sessions: { } sessions })
        {
            _session ??= sessions.TryOpen(NameCase.Lower($"{_node}/{Id}"), _wake) ?? throw StreamEnds.TooManyStreams;
        }
    }
}
