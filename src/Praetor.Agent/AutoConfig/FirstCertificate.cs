using Praetor.Configuration;
using Praetor.Foundation.Network;
using Praetor.Foundation.Signing;
using Praetor.Mesh.CA;
using Praetor.Mesh.Spiffe;
using Praetor.Model.AutoConfig;
using Praetor.Model.Protos;
using Praetor.Model.Rpc;
using Praetor.ServerCalls;

namespace Praetor.Agent.AutoConfig;

/// <summary>
/// Requests an agent's certificate through <c>auto_encrypt</c> or <c>auto_config</c>, without presenting a client
/// certificate.
/// </summary>
internal sealed class FirstCertificate(AgentConfig config, EnrollmentSeams seams)
{
    /// <summary>The type of key that the agent's own <c>connect.ca_config</c> names, as in Consul.</summary>
    public (string Type, int Bits) KeyType =>
        ProviderSettings
            .Parse(config.Connect.CA with { Provider = ProviderSettings.BuiltIn })
            .TryGet(out var own, out _)
            ? (own.PrivateKeyType, own.PrivateKeyBits)
            : ("ec", 256);

    /// <summary>All names of the agent's certificate.</summary>
    public SubjectNames NamesIn(string trustDomain)
    {
        var (names, addresses) = config.AutoConfig.Enabled
            ? (config.AutoConfig.DnsNames, config.AutoConfig.Addresses)
            : (config.AutoEncrypt.DnsNames, config.AutoEncrypt.Addresses);
        return new SubjectNames
        {
            Dns = [.. names.Prepend("localhost").Distinct(StringComparer.Ordinal)],
            Addresses =
            [
                .. addresses
                    .Where(static text => IPText.TryParse(text, out _))
                    .Prepend("::1")
                    .Prepend("127.0.0.1")
                    .Distinct(StringComparer.Ordinal),
            ],
            Uris = [new AgentSpiffeId(trustDomain, config.Node.Datacenter, config.Node.Name).ToString()],
        };
    }

    /// <summary>
    /// Tries each server once. The result includes the private key. An <c>auto_encrypt</c> response is converted to the
    /// form of <c>auto_config</c>.
    /// </summary>
    /// <exception cref="IOException">No server is found, or the JWT cannot be read.</exception>
    public async ValueTask<RpcResult<AutoConfigResponse>> RequestAsync(
        string token,
        CancellationToken cancellationToken
    )
    {
        var (type, bits) = KeyType;
        // The servers replace "unknown" with their trust domain.
        var (key, request) = seams.Certificates.NewKeyAndRequest(type, bits, NamesIn("unknown"));
        var errors = new List<string>();
        foreach (var server in await seams.Servers(cancellationToken))
        {
            var result = config.AutoConfig.Enabled
                ? await ConfigureAsync(server, request, cancellationToken)
                : await EncryptAsync(server, request, token, cancellationToken);
            if (result.TryGet(out var response, out var error))
            {
                response.Certificate?.PrivateKeyPEM = key;
                return response;
            }

            errors.Add(error.Text);
        }

        return RpcError.Invalid(string.Join("; ", errors.Distinct(StringComparer.Ordinal)));
    }

    private ValueTask<RpcResult<AutoConfigResponse>> ConfigureAsync(
        IServerLink server,
        string request,
        CancellationToken cancellationToken
    ) =>
        server.CallAsync(
            AutoConfigMethods.InitialConfiguration,
            new AutoConfigRequest
            {
                Datacenter = config.Node.Datacenter,
                Node = config.Node.Name,
                JWT = seams.IntroToken(),
                CSR = request,
            },
            cancellationToken
        );

    private async ValueTask<RpcResult<AutoConfigResponse>> EncryptAsync(
        IServerLink server,
        string request,
        string token,
        CancellationToken cancellationToken
    )
    {
        var signRequest = new AutoEncryptRequest
        {
            Datacenter = config.Node.Datacenter,
            Token = token,
            CSR = request,
        };
        if (
            !(await server.CallAsync(AutoConfigMethods.Sign, signRequest, cancellationToken)).TryGet(
                out var reply,
                out var error
            )
        )
        {
            return error;
        }

        return reply is { IssuedCert: { } leaf, ConnectCARoots: { } roots }
            ? new AutoConfigResponse
            {
                Config = new() { TLS = new() { VerifyServerHostname = reply.VerifyServerHostname } },
                CARoots = AutoConfigForms.From(roots),
                Certificate = AutoConfigForms.From(leaf),
            }
            : RpcError.Invalid("the server's response has no certificate");
    }
}
