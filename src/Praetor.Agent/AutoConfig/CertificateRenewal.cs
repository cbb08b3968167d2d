using System.Security.Cryptography;
using Microsoft.Extensions.Logging;
using Praetor.Acl.Tokens;
using Praetor.Agent.Leaves;
using Praetor.Agent.Tokens;
using Praetor.Foundation.Loops;
using Praetor.Foundation.Wire;
using Praetor.Model.AutoConfig;
using Praetor.Model.Mesh;
using Praetor.Model.Rpc;
using Praetor.ServerCalls;

namespace Praetor.Agent.AutoConfig;

/// <summary>
/// Watches the CA roots, and renews a client agent's certificate on the same schedule as a service's
/// <see cref="Leaf"/>. Renewal normally uses the agent's usual connection. It connects without a certificate, as at the
/// first start, if the servers may no longer accept the certificate, or if they deny the token from <c>auto_config</c>.
/// </summary>
internal sealed partial class CertificateRenewal(
    Enrollment enrollment,
    IServerLink link,
    string datacenter,
    AgentTokenStore tokens,
    SigningFailures failures,
    EnrollmentSeams seams
)
{
    private static readonly Backoff Retries = new(TimeSpan.FromSeconds(1), TimeSpan.FromSeconds(30));

    // Longer than a join or an election. After this time, assume that the servers no longer trust the agent's root
    // certificate. They may have been restored from a snapshot, or have dropped that root while the agent was down.
    private static readonly TimeSpan UnreachableMax = TimeSpan.FromSeconds(30);

    private readonly LeafSource _source = new(link, seams.Certificates, datacenter, seams.Time, seams.Jitter);
    private readonly ILogger _logger = seams.Loggers.CreateLogger<CertificateRenewal>();
    private KnownRoots? _roots;
    private Leaf? _leaf;

    // When the roots were last read. Null from the fetch of a new certificate until the roots can be read again.
    private long? _reached = seams.Time.GetTimestamp();

    private Leaf Leaf => _leaf ??= LeafInUse();

    /// <summary>Runs until the agent stops. The enrollment must have a certificate.</summary>
    public Task RunAsync(CancellationToken stopping) =>
        new QueryFollower(Retries, seams.Jitter, seams.Time).RunAsync(RoundAsync, stopping);

    private async ValueTask<RpcResult<ulong>> RoundAsync(ulong index, CancellationToken stopping)
    {
        var result = await FollowAsync(index, stopping);
        var isRejected = _reached is { } reached && seams.Time.GetElapsedTime(reached) > UnreachableMax;
        // A restored snapshot may be older than the token.
        var lacksToken = result.Error?.Kind == RpcErrorKind.PermissionDenied && enrollment.Values is not null;
        var given = enrollment.GivenToken;
        if (
            result.Error is not null
            && (isRejected || lacksToken || Leaf.Expires <= seams.Time.GetUtcNow())
            && await enrollment.TryRequestAsync(tokens.OwnToken, stopping)
        )
        {
            (_leaf, _reached) = (enrollment.Response.Certificate is null ? _leaf : null, null);
            await tokens.ReplaceAsync(AgentTokenKind.Agent, (given, enrollment.GivenToken), stopping);
        }

        return result;
    }

    private async ValueTask<RpcResult<ulong>> FollowAsync(ulong index, CancellationToken stopping)
    {
        var untilDue = Leaf.DueAt(_roots ?? Leaf.Roots, isWaiting: true) - seams.Time.GetUtcNow();
        var read = await _source.RootsAsync(index, untilDue, stopping);
        if (!read.TryGet(out var reply, out var error))
        {
            // A blocking query may have waited for a long time, so the outage is counted from this error.
            _reached = index > 0 ? seams.Time.GetTimestamp() : _reached;
            return error;
        }

        var now = seams.Time.GetUtcNow();
        var roots = KnownRoots.FromReply(reply, _roots, now);
        (_roots, _reached) = (roots, seams.Time.GetTimestamp());
        if (
            now < Leaf.DueAt(roots, isWaiting: true)
            || await ValidateRenewalAsync(reply, roots, stopping) is not { } fault
        )
        {
            return roots.Index;
        }

        LogNotRenewed(_logger, Leaf.Certificate.ValidBefore, fault.Text);
        _leaf = _source.AfterFailure(Leaf, roots, fault);
        return fault;
    }

    private async ValueTask<RpcError?> ValidateRenewalAsync(
        IndexedCARoots reply,
        KnownRoots roots,
        CancellationToken stopping
    )
    {
        var first = enrollment.First;
        var signed = await _source.SignAsync(
            first.KeyType,
            first.NamesIn(roots.TrustDomain),
            tokens.OwnToken,
            roots,
            stopping
        );
        failures.Record(signed.Error, Leaf);
        if (!signed.TryGet(out var leaf, out var error))
        {
            return error;
        }

        leaf = _source.SoonerValid(Leaf, leaf);
        var response = enrollment.Response.Clone();
        (response.Certificate, response.CARoots) = (
            AutoConfigForms.From(leaf.Certificate),
            AutoConfigForms.From(reply)
        );
        try
        {
            await enrollment.UseAsync(response);
        }
        catch (CryptographicException unusable)
        {
            return RpcError.Invalid(unusable.Message);
        }

        _leaf = leaf;
        return null;
    }

    /// <summary>
    /// Describes the current certificate. This loop has not seen the roots that came with it, so any roots with a
    /// different signing key cause a renewal.
    /// </summary>
    private Leaf LeafInUse()
    {
        var pem = enrollment.Response.Certificate.CertPEM;
        var node = seams.Certificates.GetDetails(pem);
        var certificate = new IssuedCert
        {
            CertPEM = pem,
            ValidAfter = GoTime.From(node.Terms.NotBefore),
            ValidBefore = GoTime.From(node.Terms.NotAfter),
        };
        var roots = new KnownRoots(0, "", node.AuthorityKeyId, default)
        {
            ActiveRootId = enrollment.Response.CARoots?.ActiveRootID ?? "",
        };
        return _source.CreateLeaf(certificate, roots);
    }

    [LoggerMessage(
        LogLevel.Warning,
        "could not renew this agent's certificate, will retry: expires={Expires} error={Error}"
    )]
    private static partial void LogNotRenewed(ILogger logger, GoTime expires, string error);
}
