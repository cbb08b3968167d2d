using Microsoft.Extensions.Logging;
using Praetor.Acl.Jwt;
using Praetor.Foundation.Signing;
using Praetor.Foundation.Text;
using Praetor.Foundation.Wire;
using Praetor.Mesh.CA;
using Praetor.Model.Mesh;
using Praetor.Model.Rpc;

namespace Praetor.Server.CA.Vault;

/// <summary>
/// The CA provider <c>vault</c>. One mount holds the root certificate, and another mount holds the intermediate
/// certificate that signs this datacenter's leaf certificates. The provider passes every name to Vault explicitly, so
/// Vault takes only the public key from a signing request.
/// </summary>
internal sealed partial class VaultProvider : ICAProvider
{
    private const string Role = "leaf-cert";
    private const string Own = "ca/pem";

    private readonly bool _isPrimary;
    private readonly ServerSeams _seams;
    private readonly VaultMount _root;
    private readonly VaultMount _intermediate;

    // CAChanges serializes access to these fields. Retries reuse the pending key, so that they leave no unused keys in
    // Vault.
    private bool _isSetUp;
    private ForeignJson? _pendingKey;

    public VaultProvider(CAProviderConfig common, VaultConfig config, bool isPrimary, ServerSeams seams)
    {
        (Common, Config, _isPrimary, _seams) = (common, config, isPrimary, seams);
        Session = new VaultSession(config, seams);
        _root = new VaultMount(Session, config.RootPKIPath, config.RootPKINamespace);
        _intermediate = new VaultMount(Session, config.IntermediatePKIPath, config.IntermediatePKINamespace);
    }

    public string Name => ProviderSettings.Vault;

    public CAProviderConfig Common { get; }

    public VaultConfig Config { get; }

    public VaultSession Session { get; }

    /// <summary>If the provider is in use, also sets up the intermediate mount once.</summary>
    public async ValueTask<bool> IsInUseAsync(CAState state, CancellationToken cancellationToken)
    {
        var own = await _intermediate.CertificateAsync(Own, cancellationToken);
        if (
            state.Active is not { } active
            || own is not { Length: > 0 }
            || GetDetails(own).Fingerprint != (state.Intermediate is { } stored ? GetDetails(stored).Fingerprint : null)
            || (_isPrimary && await RootIdAsync(cancellationToken) != active.ID)
        )
        {
            return false;
        }

        if (!_isSetUp)
        {
            await SetUpAsync(isMounted: true, cancellationToken);
        }

        return true;
    }

    /// <summary>Returns the ID of the root certificate in Vault, or an empty string if Vault has none.</summary>
    public async ValueTask<string> RootIdAsync(CancellationToken cancellationToken) =>
        await _root.CertificateAsync(Own, cancellationToken) is { Length: > 0 } pem ? GetDetails(pem).Fingerprint : "";

    public async ValueTask<string> RootAsync(CAState state, CancellationToken cancellationToken)
    {
        var root = await _root.CertificateAsync(Own, cancellationToken);
        if (root is null)
        {
            await _root.CreateAsync("root", Common.RootCertTTL, cancellationToken);
        }

        if (root is not { Length: > 0 })
        {
            var names = CANames.CreateForPrimary(Name, state.TrustDomain, _seams.Ids);
            var made = await _root.WriteAsync(
                "root/generate/internal",
                [.. NewKey(names), ("ttl", Common.RootCertTTL.ToString())],
                cancellationToken
            );
            root = made["certificate"].Text;
            // Vault shortens the certificate to the mount's limit without an error.
            var terms = GetDetails(root).Terms;
            if (terms.NotAfter - terms.NotBefore < Common.RootCertTTL.ToTimeSpan() - TimeSpan.FromMinutes(1))
            {
                LogRootShortened(
                    _seams.Loggers.CreateLogger<VaultProvider>(),
                    Config.RootPKIPath,
                    GoTime.From(terms.NotAfter),
                    Common.RootCertTTL
                );
            }
        }

        var chain = await _root.CertificateAsync("ca_chain", cancellationToken) ?? "";
        // Before Vault 1.11, the chain may lack the mount's own certificate.
        return chain.StartsWith(root.Trim(), StringComparison.Ordinal) ? chain : $"{root}\n{chain}";
    }

    public async ValueTask<string> CrossSignAsync(string root, CancellationToken cancellationToken) =>
        root.AsSpan().Count("BEGIN CERTIFICATE") <= 1
            ? CertificateIn(await _root.WriteAsync("root/sign-self-issued", [("certificate", root)], cancellationToken))
            : throw new CAException(
                "Vault can cross-sign only a self-signed root certificate, but another CA has signed the new one. "
                    + "Change to the built-in provider first, or set ForceWithoutCrossSigning"
            );

    public async ValueTask<PendingIntermediate> NewIntermediateAsync(
        CAState state,
        SubjectNames names,
        CancellationToken cancellationToken
    )
    {
        var isMounted = await _intermediate.CertificateAsync(Own, cancellationToken) is not null;
        if (!isMounted || _pendingKey is not { } key)
        {
            await SetUpAsync(isMounted, cancellationToken);
            key = await _intermediate.WriteAsync("intermediate/generate/internal", NewKey(names), cancellationToken);
            _pendingKey = key;
        }

        return new PendingIntermediate(
            key["csr"].Text,
            (pem, _) => InstallAsync(pem, key["key_id"].Text, state.Intermediate, cancellationToken)
        );
    }

    public async ValueTask<string> SignIntermediateAsync(CheckedRequest request, CancellationToken cancellationToken) =>
        CertificateIn(
            await _root.WriteAsync(
                "root/sign-intermediate",
                [
                    .. BuildNameFields(request.Names),
                    ("csr", request.Pem),
                    ("max_path_length", 0L),
                    ("ttl", Common.IntermediateCertTTL.ToString()),
                ],
                cancellationToken
            )
        );

    public async ValueTask<IssuedCert> SignLeafAsync(CheckedRequest request, CancellationToken cancellationToken)
    {
        (string, object?)[] body =
        [
            ("alt_names", string.Join(',', request.Names.Dns)),
            ("csr", request.Pem),
            ("ip_sans", request.Names.Addresses.ToList<object?>()),
            ("ttl", Common.LeafCertTTL.ToString()),
            ("uri_sans", request.Names.Uris.ToList<object?>()),
        ];
        var response = await CAException.CatchAsync(() =>
            _intermediate.WriteAsync($"sign/{Role}", body, cancellationToken)
        );
        if (!response.TryGet(out var signed, out var error))
        {
            throw new CAException(error with { Text = $"error issuing cert: {error.Text}" });
        }

        var pem = CertificateIn(signed);
        var details = GetDetails(pem);
        return IsAsRequested(details, request)
            ? new IssuedCert
            {
                SerialNumber = signed["serial_number"].Text,
                CertPEM = pem,
                ValidAfter = GoTime.From(details.Terms.NotBefore),
                ValidBefore = GoTime.From(details.Terms.NotAfter),
            }
            : throw new CAException(
                RpcErrorCode.Internal,
                "error issuing cert: the names that Vault signed differ from the requested names"
            );
    }

    /// <summary>
    /// Deletes the mount of the intermediate with its key, unless the next configuration uses it. The root's mount
    /// always stays.
    /// </summary>
    public ValueTask CleanUpAsync(ICAProvider next, CancellationToken cancellationToken) =>
        next is VaultProvider { Config: var used }
        && (Config.IntermediatePKIPath == used.IntermediatePKIPath || Config.IntermediatePKIPath == used.RootPKIPath)
            ? ValueTask.CompletedTask
            : _intermediate.RemoveAsync(cancellationToken);

    /// <summary>
    /// Checks the issued certificate, because a Consul leader or an operator may have changed the Vault role to copy
    /// names from the request.
    /// </summary>
    private static bool IsAsRequested(CertificateDetails leaf, CheckedRequest request) =>
        leaf is { IsCA: false, Names.Emails: [] }
        && leaf.Key == request.Key
        && leaf.Names.Uris.SequenceEqual(request.Names.Uris)
        && !leaf.Names.Addresses.Except(request.Names.Addresses).Any()
        && !leaf.Names.Dns.Select(NameCase.Lower).Except(request.Names.Dns.Select(NameCase.Lower)).Any();

    private static string CertificateIn(ForeignJson response) => response["certificate"].Text.Trim() + "\n";

    private static (string, object?)[] BuildNameFields(SubjectNames names) =>
        [("common_name", names.CommonName), ("exclude_cn_from_sans", true), ("uri_sans", names.Uris[0])];

    private (string, object?)[] NewKey(SubjectNames names) =>
        [.. BuildNameFields(names), ("key_bits", (long)Common.PrivateKeyBits), ("key_type", Common.PrivateKeyType)];

    private CertificateDetails GetDetails(string pem) => _seams.Certificates.GetDetails(pem);

    private async ValueTask SetUpAsync(bool isMounted, CancellationToken cancellationToken)
    {
        await (
            isMounted
                ? _intermediate.TryTuneAsync(Common.IntermediateCertTTL, cancellationToken)
                : _intermediate.CreateAsync("intermediate", Common.IntermediateCertTTL, cancellationToken)
        );
        await _intermediate.WriteAsync(
            $"roles/{Role}",
            [
                ("allow_any_name", true),
                ("allowed_uri_sans", "spiffe://*"),
                ("key_type", "any"),
                ("max_ttl", Common.LeafCertTTL.ToString()),
                ("no_store", true),
                ("require_cn", false),
                ("use_csr_common_name", false),
                ("use_csr_sans", false),
            ],
            cancellationToken
        );
        await _intermediate.TryAsync(
            "PUT",
            "config/auto-tidy",
            [("enabled", true), ("tidy_expired_issuers", true)],
            cancellationToken
        );
        _isSetUp = true;
    }

    /// <summary>
    /// Makes a certificate the mount's default issuer. Since Vault 1.11, a mount has several issuers, and a new issuer
    /// does not become the default automatically.
    /// </summary>
    /// <param name="pem">The new intermediate.</param>
    /// <param name="keyId">Vault's ID of its key; empty before 1.11.</param>
    /// <param name="replaced">
    /// The stored intermediate certificate. No other issuer is deleted, because the mount may be shared.
    /// </param>
    /// <param name="cancellationToken">Cancels the requests.</param>
    private async ValueTask InstallAsync(
        string pem,
        string keyId,
        string? replaced,
        CancellationToken cancellationToken
    )
    {
        _pendingKey = null;
        var imported = await _intermediate.WriteAsync(
            "intermediate/set-signed",
            [("certificate", pem)],
            cancellationToken
        );
        if (keyId.Length == 0)
        {
            return;
        }

        var issuer =
            imported["mapping"].Members.FirstOrDefault(it => keyId.Equals(it.Value)).Key
            ?? throw new CAException(RpcErrorCode.Internal, "Vault does not have the key of the new intermediate");
        var old = await _intermediate.TryAsync("GET", "issuer/default", null, cancellationToken);
        await _intermediate.WriteAsync("config/issuers", [("default", issuer)], cancellationToken);
        if (old["certificate"].Text.Trim() == replaced?.Trim())
        {
            await _intermediate.TryAsync("DELETE", $"issuer/{old["issuer_id"].Text}", null, cancellationToken);
            await _intermediate.TryAsync("DELETE", $"key/{old["key_id"].Text}", null, cancellationToken);
        }
    }

    [LoggerMessage(
        LogLevel.Warning,
        "Vault has limited the new root certificate in the mount {Mount}. It expires at {End}, although "
            + "RootCertTTL is {Wanted}. Rotate to a new RootPKIPath whose max_lease_ttl is long enough"
    )]
    private static partial void LogRootShortened(ILogger logger, string mount, GoTime end, GoDuration wanted);
}
