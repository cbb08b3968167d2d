using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using System.Text.RegularExpressions;
using Praetor.EndToEnd.Processes;

namespace Praetor.EndToEnd.Enforcement;

/// <summary>Creates the records that a row names with <c>$kind</c>, so that it can change or delete them.</summary>
internal sealed partial class RowSubjects(AgentProcess agent, string node)
{
    private readonly string _jwt = JwtConfig();

    /// <summary>A name that is the same in all rows of one test.</summary>
    public string Run { get; } = NewName();

    public async Task<PermissionRow> CreateAsync(PermissionRow row)
    {
        var line = row.Line;
        while (Variable().Match(line) is { Success: true, Value: var variable })
        {
            line = line.Replace(variable, await CreateAsync(variable, NewName()), StringComparison.Ordinal);
        }

        return new PermissionRow(line);
    }

    private async Task<string> CreateAsync(string variable, string name)
    {
        return variable switch
        {
            "$name" => name,
            "$run" => Run,
            "$node" => node,
            "$jwt" => _jwt,
            "$csr" => SigningRequest(null),
            // The trust domain is checked after the permissions, and is replaced for an agent.
            "$csrservice" => SigningRequest("ns/default/dc/dc1/svc/billing"),
            "$csragent" => SigningRequest("agent/client/dc/dc1/id/ext"),
            "$csrgateway" => SigningRequest("gateway/mesh/dc/dc1"),
            "$csrserver" => SigningRequest("agent/server/dc/dc1"),

            "$service" => await NamedAsync(
                "PUT /v1/agent/service/register",
                $"{{'Name':'cart','ID':'{name}','Check':{{'CheckID':'{name}','TTL':'1h'}}}}"
            ),
            "$instance" => await NamedAsync(
                "PUT /v1/catalog/register",
                $"{{'Node':'lab','Address':'10.0.0.1','Service':{{'Service':'cart','ID':'{name}'}},'Check':{{'CheckID':'{name}','ServiceID':'{name}'}}}}"
            ),
            "$host" => await NamedAsync("PUT /v1/catalog/register", $"{{'Node':'{name}','Address':'10.0.0.2'}}"),
            "$entry" => await NamedAsync("PUT /v1/config", $"{{'Kind':'service-defaults','Name':'{name}'}}"),
            "$value" => await NamedAsync($"PUT /v1/kv/{name}", "1"),
            "$method" => await NamedAsync("PUT /v1/acl/auth-method", $"{{'Name':'{name}',{_jwt}}}"),
            "$session" => await IdAsync("PUT /v1/session/create", "{'Node':'ext','Checks':[]}"),
            "$query" => await IdAsync("POST /v1/query", $"{{'Name':'{name}','Service':{{'Service':'cart'}}}}"),
            "$intention" => await IdAsync(
                "POST /v1/connect/intentions",
                $"{{'SourceName':'{name}','DestinationName':'xray','Action':'deny'}}"
            ),
            "$policy" => await IdAsync("PUT /v1/acl/policy", $"{{'Name':'{name}'}}"),
            "$role" => await IdAsync("PUT /v1/acl/role", $"{{'Name':'{name}'}}"),
            "$rule" => await IdAsync(
                "PUT /v1/acl/binding-rule",
                $"{{'AuthMethod':'{await CreateAsync("$method", name)}','BindType':'role','BindName':'a'}}"
            ),
            "$token" => (await agent.ManageAsync("PUT /v1/acl/token", "{}"))["AccessorID"],
            _ => throw new ArgumentException(variable),
        };

        async Task<string> NamedAsync(string call, string body)
        {
            await agent.ManageAsync(call, body);
            return name;
        }
    }

    private async Task<string> IdAsync(string call, string body) => (await agent.ManageAsync(call, body))["ID"];

    private static string NewName() => $"x{Guid.NewGuid():N}";

    private static string SigningRequest(string? path)
    {
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        var request = new CertificateRequest("CN=test", key, HashAlgorithmName.SHA256);
        if (path is not null)
        {
            var names = new SubjectAlternativeNameBuilder();
            names.AddUri(new Uri($"spiffe://other.consul/{path}"));
            request.CertificateExtensions.Add(names.Build());
        }

        return request.CreateSigningRequestPem().ReplaceLineEndings("\\n");
    }

    private static string JwtConfig()
    {
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        return $"'Type':'jwt','Config':{{'JWTValidationPubKeys':['{key.ExportSubjectPublicKeyInfoPem().ReplaceLineEndings("\\n")}']}}";
    }

    [GeneratedRegex(@"\$[a-z]+")]
    private static partial Regex Variable();
}
