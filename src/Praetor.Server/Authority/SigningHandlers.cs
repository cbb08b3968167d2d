using System.Numerics;
using Praetor.Acl.Authorizer;
using Praetor.Foundation.Signing;
using Praetor.Foundation.Text;
using Praetor.Foundation.Wire;
using Praetor.Mesh.Authority;
using Praetor.Mesh.Spiffe;
using Praetor.Model.Mesh;
using Praetor.Model.Rpc;
using Praetor.Server.Requests;
using static Praetor.Server.Authority.AuthorityException;

namespace Praetor.Server.Authority;

/// <summary>The methods that sign: <c>ConnectCA.Sign</c> for leaves, <c>ConnectCA.SignIntermediate</c> for secondary datacenters.</summary>
internal sealed class SigningHandlers(
    AuthorityStore store,
    PrimaryAuthority primary,
    ServerSettings settings,
    ServerSeams seams
)
{
    // A request is parsed before the rights for it are known. This is enough for a gateway with a thousand host names.
    private const int RequestLengthMax = 64 * 1024;

    // As in Consul, a request waits half a second for an authority that is being set up or renewed.
    private const int ReadyTriesMax = 10;
    private static readonly TimeSpan ReadyPause = TimeSpan.FromMilliseconds(50);

    private readonly SigningLimits _limits = new(seams.Time);

    public void AddTo(AuthorityMethodTable table)
    {
        table.Add(CAMethods.Sign, AnsweredBy.Leader, SignLeafAsync);
        table.Add(CAMethods.SignIntermediate, AnsweredBy.Leader, SignIntermediateAsync);
    }

    private async ValueTask<IssuedCert> SignLeafAsync(
        CASignRequest request,
        Caller caller,
        CancellationToken cancellationToken
    )
    {
        var asked = RequestOf(request);
        var id = ValueOf(LeafRules.IdentityOf(asked));
        if (DenialOf(id, caller.Rights) is { } denial)
        {
            throw new AuthorityException(denial);
        }

        var authority = await ReadyAsync(cancellationToken);
        var names = ValueOf(
            new LeafRules(authority.TrustDomain, settings.Datacenter, settings.Domain).NamesOf(id, asked.Names)
        );
        return await _limits.RunAsync(
            caller.Rights,
            authority.Settings,
            async () =>
            {
                var terms = await store.NewTermsAsync(authority.Settings.LeafCertTTL.ToTimeSpan(), cancellationToken);
                var pem = seams.Certificates.Sign(
                    new CertificatePlan(CertificateRole.Leaf, asked.Key, names, terms),
                    authority.Signer
                );
                var index = await store.NewLeafIndexAsync(cancellationToken);
                return ReplyFor(id, names.Uris[0]) with
                {
                    SerialNumber = ColonHex.Of(
                        new BigInteger(terms.Serial).ToByteArray(isUnsigned: true, isBigEndian: true)
                    ),
                    CertPEM = string.Concat(
                        (authority.Root.IntermediateCerts ?? []).Prepend(pem).Select(static it => it.TrimEnd() + "\n")
                    ),
                    ValidAfter = GoTime.From(terms.NotBefore),
                    ValidBefore = GoTime.From(terms.NotAfter),
                    CreateIndex = index,
                    ModifyIndex = index,
                };
            },
            cancellationToken
        );
    }

    private static RpcError? DenialOf(SpiffeId id, Authorizer rights) =>
        id switch
        {
            ServiceSpiffeId service => rights.Require(AclResource.Service, AclAccess.Write, service.Service),
            AgentSpiffeId agent => rights.Require(AclResource.Node, AclAccess.Write, agent.Node),
            MeshGatewaySpiffeId => rights.Require(AclResource.Mesh, AclAccess.Write),
            ServerSpiffeId => rights.Require(AclResource.Acl, AclAccess.Write),
            _ => RpcError.PermissionDenied,
        };

    private static IssuedCert ReplyFor(SpiffeId id, string uri) =>
        id switch
        {
            ServiceSpiffeId service => new() { Service = service.Service, ServiceURI = uri },
            AgentSpiffeId agent => new() { Agent = agent.Node, AgentURI = uri },
            MeshGatewaySpiffeId => new() { Kind = "mesh-gateway", KindURI = uri },
            _ => new() { ServerURI = uri },
        };

    private async ValueTask<string> SignIntermediateAsync(
        CASignRequest request,
        Caller caller,
        CancellationToken cancellationToken
    )
    {
        var refusal = settings.IsPrimary
            ? caller.Rights.Require(AclResource.Operator, AclAccess.Write)
            : RpcError.Invalid("not the primary datacenter");
        return refusal is null
            ? await primary.SignIntermediateAsync(
                await ReadyAsync(cancellationToken),
                RequestOf(request),
                cancellationToken
            )
            : throw new AuthorityException(refusal);
    }

    private SigningRequest RequestOf(CASignRequest request) =>
        request.CSR.Length <= RequestLengthMax
            ? seams.Certificates.RequestOf(request.CSR)
            : throw new AuthorityException("the CSR is longer than 64 KiB");

    private async ValueTask<ReadyAuthority> ReadyAsync(CancellationToken cancellationToken)
    {
        var state = store.Read();
        for (var tries = 0; state.Signer is null && tries < ReadyTriesMax; tries++)
        {
            await Task.Delay(ReadyPause, seams.Time, cancellationToken);
            state = store.Read();
        }

        return ValueOf(ReadyAuthority.Of(state, seams.Certificates, seams.Time.GetUtcNow()));
    }
}
