using System.Net;
using Praetor.Acl.Authorizer;
using Praetor.Foundation.Text;
using Praetor.Gossip.Pool;
using Praetor.Gossip.Serf;
using Praetor.Mesh.Spiffe;
using Praetor.Model.AutoConfig;
using Praetor.Model.Membership;
using Praetor.Model.Protos;
using Praetor.Model.Rpc;
using Praetor.Server.Acl.Objects;
using Praetor.Server.CA;
using Praetor.Server.Commands;
using Praetor.Server.Requests;
using Praetor.State;
using static Praetor.Server.CA.CAException;

namespace Praetor.Server.AutoConfig;

/// <summary>
/// The methods by which client agents get their first certificate: <c>AutoEncrypt.Sign</c> with a token, and
/// <c>AutoConfig.InitialConfiguration</c> with a JWT. Anyone who reaches the server port can call them.
/// </summary>
internal sealed class AutoConfigHandlers(
    LeafSigner signer,
    TokenWriter tokens,
    IntroTokens? introTokens,
    StateStore store,
    ServerSettings settings,
    ServerSeams seams
)
{
    /// <summary>
    /// Registers the methods. A server on which a feature is disabled rejects its calls instead of forwarding them.
    /// </summary>
    public void AddTo(MethodTable table)
    {
        table.Add(
            AutoConfigMethods.Sign,
            settings.AllowsAutoEncrypt ? ServedBy.Leader : ServedBy.AnyServer,
            (request, caller, ended) => CatchAsync(() => SignAsync(request, caller, ended)),
            resolvesToken: settings.AllowsAutoEncrypt
        );
        table.Add(
            AutoConfigMethods.InitialConfiguration,
            introTokens is null ? ServedBy.AnyServer : ServedBy.Leader,
            (request, _, ended) => CatchAsync(() => ConfigureAsync(request, ended)),
            resolvesToken: false
        );
    }

    /// <summary>The gossip addresses of the servers that are alive.</summary>
    public static IEnumerable<string> ServersIn(GossipPool lan) =>
        from member in lan.View.Members
        where member.Status == MemberStatus.Alive
        where ServerMember.From(member.Name, member.Address, member.Tags) is not null
        select new IPEndPoint(member.Address, member.Port).ToString();

    private static string GetNodeName(LeafRequest request) =>
        (request.Id as AgentSpiffeId)?.Node ?? throw new CAException("SPIFFE ID is not an Agent ID");

    private async ValueTask<AutoEncryptReply> SignAsync(
        AutoEncryptRequest request,
        Caller caller,
        CancellationToken cancellationToken
    )
    {
        if (!settings.AllowsAutoEncrypt)
        {
            throw new CAException(
                RpcErrorCode.FeatureDisabled,
                "AutoEncrypt.AllowTLS must be enabled in order to use this endpoint"
            );
        }

        if (settings.IsOtherDatacenter(request.Datacenter))
        {
            throw new CAException(
                $"mismatched datacenter (client_dc='{request.Datacenter}' server_dc='{settings.Datacenter}'); check client has same datacenter set as servers"
            );
        }

        var requested = signer.ParseRequest(request.CSR);
        if (caller.Permissions.Require(AclResource.Node, AclAccess.Write, GetNodeName(requested)) is { } denial)
        {
            throw new CAException(denial);
        }

        var leaf = await signer.SignAsync(requested, caller.Author, cancellationToken);
        var tls = seams.Tls();
        return new AutoEncryptReply
        {
            IssuedCert = leaf,
            ConnectCARoots = store.View().CARoots(watch: null),
            ManualCARoots = tls.CACertificates,
            VerifyServerHostname = tls.Rules.VerifyServerHostname,
        };
    }

    private async ValueTask<AutoConfigResponse> ConfigureAsync(
        AutoConfigRequest request,
        CancellationToken cancellationToken
    )
    {
        if (settings.IsOtherDatacenter(request.Datacenter))
        {
            throw new CAException(
                $"invalid datacenter {GoQuote.Quote(request.Datacenter)} - agent auto configuration cannot target a remote datacenter"
            );
        }

        if (introTokens is null || settings.AutoConfig is not { } own)
        {
            throw new CAException(RpcErrorCode.FeatureDisabled, "Auto Config is disabled");
        }

        if (await introTokens.AuthorizeAsync(request, cancellationToken) is { } denial)
        {
            throw new CAException(denial);
        }

        var tls = seams.Tls();
        var reply = new AutoConfigResponse { ExtraCACertificates = { tls.CACertificates } };
        if (settings.CA is not null && request.CSR.Length > 0)
        {
            // For the signing limits, all clients with a JWT count as one token.
            var leaf = await signer.SignAsync(ParseLeafRequest(request), CommandAuthor.None, cancellationToken);
            reply.Certificate = AutoConfigForms.From(leaf);
            reply.CARoots = AutoConfigForms.From(store.View().CARoots(watch: null));
        }

        reply.Config = new AutoConfigValues
        {
            Datacenter = settings.Datacenter,
            PrimaryDatacenter = settings.IsPrimary ? settings.Datacenter : settings.PrimaryDatacenter,
            NodeName = request.Node,
            ACL = await BuildAclAsync(request.Node, cancellationToken),
            Gossip = BuildGossip(own),
            TLS = tls.Rules,
        };
        return reply;
    }

    private LeafRequest ParseLeafRequest(AutoConfigRequest request)
    {
        var requested = signer.ParseRequest(request.CSR);
        return GetNodeName(requested) is var node && node == request.Node
            ? requested
            : throw new CAException(
                $"Spiffe ID agent name ({node}) of the certificate signing request is not for the correct node ({request.Node})"
            );
    }

    private async ValueTask<AutoConfigAcl> BuildAclAsync(string node, CancellationToken cancellationToken) =>
        new()
        {
            Enabled = settings.Acl.Enabled,
            PolicyTTL = GoDuration.From(settings.Acl.PolicyTtl).ToString(),
            RoleTTL = GoDuration.From(settings.Acl.RoleTtl).ToString(),
            TokenTTL = GoDuration.From(settings.Acl.TokenTtl).ToString(),
            DownPolicy = settings.Acl.DownPolicy,
            DefaultPolicy = settings.Acl.DefaultPolicy,
            EnableKeyListPolicy = settings.Acl.EnableKeyListPolicy,
            Tokens = settings.Acl.Enabled
                ? new() { Agent = GetValueOrThrow(await tokens.EnsureNodeTokenAsync(node, cancellationToken)).SecretID }
                : null,
        };

    private AutoConfigGossip BuildGossip(AutoConfigSettings own) =>
        new()
        {
            Encryption = seams.Lan.PrimaryKey is { } key
                ? new()
                {
                    Key = key,
                    VerifyIncoming = own.VerifiesIncomingGossip,
                    VerifyOutgoing = own.VerifiesOutgoingGossip,
                }
                : null,
            RetryJoinLAN = { ServersIn(seams.Lan) },
        };
}
