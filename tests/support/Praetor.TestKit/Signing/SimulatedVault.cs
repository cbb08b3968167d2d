using System.Text;
using System.Text.Json;
using System.Text.Json.Nodes;
using Praetor.Foundation.Network;
using Praetor.Foundation.Signing;
using Praetor.Foundation.Text;

namespace Praetor.TestKit.Signing;

/// <summary>
/// Responds as Vault's engine <c>pki</c> and its tokens do, as far as the certificate authority uses them.
/// tests/end-to-end/walkthroughs/mesh.sh does the same with a real Vault.
/// </summary>
public sealed class SimulatedVault(ICertificateIssuer issuer, TimeProvider time)
{
    /// <summary>A token that never expires.</summary>
    public const string RootToken = "root";

    // Of the tokens from logins.
    private static readonly TimeSpan Lease = TimeSpan.FromMinutes(1);
    private static readonly TimeSpan LifeMax = TimeSpan.FromMinutes(10);

    private readonly SortedList<string, Mount> _mounts = new(StringComparer.Ordinal);
    private readonly SortedList<string, (DateTimeOffset End, DateTimeOffset Last)> _tokens = new(
        StringComparer.Ordinal
    );
    private ulong _serial;

    public IEnumerable<string> Mounts => _mounts.Keys;

    /// <summary>The path and the body of each login.</summary>
    public List<string> Logins { get; } = [];

    /// <summary>How many requests had a token that was no longer valid.</summary>
    public int Rejections { get; private set; }

    /// <summary>Whether leaves get the names of their requests, as under the role that Consul writes.</summary>
    public bool CopiesNames { get; set; }

    /// <summary>The limit to which Vault shortens every new certificate.</summary>
    public TimeSpan LifetimeMax { get; set; } = TimeSpan.MaxValue;

    /// <summary>The certificates of an external CA that has signed each mount's own certificate.</summary>
    public string ChainAbove { get; set; } = "";

    /// <summary>Loses a mount with its keys.</summary>
    public void Lose(string mount) => _mounts.Remove(mount);

    public WebReply Respond(WebCall call)
    {
        var path = call.Url.AbsolutePath.Split('/')[2..];
        var body = JsonNode.Parse(call.Body ?? "{}")!;
        if (path is ["auth", _, "login", ..])
        {
            Logins.Add($"{string.Join('/', path)} {call.Body}");
            _tokens[$"login-{Logins.Count}"] = (time.GetUtcNow() + Lease, time.GetUtcNow() + LifeMax);
            return Json(new { auth = new { client_token = $"login-{Logins.Count}" } });
        }

        var token = call.Headers.FirstOrDefault(static it => it.Name == "X-Vault-Token").Value ?? "";
        if (token != RootToken && _tokens.GetValueOrDefault(token).End < time.GetUtcNow())
        {
            Rejections++;
            return Json(new { errors = (string[])[$"permission denied to {token}"] }) with { Status = 403 };
        }

        return (call.Method, path) switch
        {
            (_, ["auth", "token", var verb]) => HandleToken(token, verb),
            ("POST", ["sys", "mounts", var name]) => Done(_mounts.TryAdd(name, new Mount())),
            ("DELETE", ["sys", "mounts", var name]) => Done(_mounts.Remove(name)),
            (_, [var name, .. var route]) when _mounts.TryGetValue(name, out var mount) => HandleMount(
                mount,
                route,
                body
            ),
            _ => new WebReply(404, []),
        };
    }

    private static WebReply Json(object value) => new(200, JsonSerializer.SerializeToUtf8Bytes(value));

    private static WebReply Data(object data) => Json(new { data });

    private static WebReply Done(bool isDone) => new(isDone ? 204 : 400, []);

    private static string[] Texts(JsonNode? node) =>
        node is JsonArray list
            ? [.. list.Select(static it => $"{it}")]
            : $"{node}".Split(',', StringSplitOptions.RemoveEmptyEntries);

    private static SubjectNames NamesIn(JsonNode body) =>
        new()
        {
            CommonName = $"{body["common_name"]}",
            Dns = Texts(body["alt_names"]),
            Addresses = Texts(body["ip_sans"]),
            Uris = Texts(body["uri_sans"]),
        };

    private WebReply HandleToken(string token, string verb)
    {
        if (!_tokens.TryGetValue(token, out var times))
        {
            return Data(new { ttl = 0 });
        }

        if (verb == "renew-self")
        {
            _tokens[token] = times = times with { End = new[] { time.GetUtcNow() + Lease, times.Last }.Min() };
        }

        var left = (long)(times.End - time.GetUtcNow()).TotalSeconds;
        return Json(
            new
            {
                data = new
                {
                    ttl = left,
                    creation_ttl = Lease.TotalSeconds,
                    renewable = true,
                },
                auth = new { lease_duration = left },
            }
        );
    }

    private WebReply HandleMount(Mount mount, string[] route, JsonNode body)
    {
        switch (string.Join('/', route))
        {
            case "ca_chain" when ChainAbove.Length > 0:
                return new WebReply(200, Encoding.UTF8.GetBytes($"{mount.Default?.Certificate}\n{ChainAbove}"));
            case "ca/pem" or "ca_chain":
                return new WebReply(200, Encoding.UTF8.GetBytes(mount.Default?.Certificate ?? ""));
            case "root/generate/internal":
                var own = issuer.NewKey($"{body["key_type"]}", (int)body["key_bits"]!);
                var plan = new CertificatePlan(
                    CertificateRole.Root,
                    issuer.DerivePublicKey(own),
                    NamesIn(body),
                    Terms(body)
                );
                mount.Default = new Signer(own, issuer.Sign(plan, new Signer(own, null)));
                return Data(new { certificate = mount.Default.Certificate });
            case "intermediate/generate/internal":
                mount.Next = new Signer(issuer.NewKey("ec", 256), null);
                return Data(new { csr = issuer.NewRequest(mount.Next.PrivateKey, NamesIn(body)), key_id = "key" });
            case "intermediate/set-signed":
                mount.Next = mount.Next! with { Certificate = $"{body["certificate"]}" };
                return Data(new { mapping = new { next = "key" } });
            case "config/issuers":
                mount.Default = mount.Next;
                return Done(true);
            case "root/sign-self-issued":
                var root = $"{body["certificate"]}";
                return Data(
                    new { certificate = issuer.CrossSign(root, issuer.GetDetails(root).Terms, mount.Default!) }
                );
            case "root/sign-intermediate":
                return Signed(mount, CertificateRole.Intermediate, body);
            case "sign/leaf-cert":
                return Signed(mount, CertificateRole.Leaf, body);
            default:
                return Done(route is ["roles", _]);
        }
    }

    private WebReply Signed(Mount mount, CertificateRole role, JsonNode body)
    {
        var request = issuer.ParseRequest($"{body["csr"]}");
        var plan = new CertificatePlan(role, request.Key, CopiesNames ? request.Names : NamesIn(body), Terms(body));
        return Data(new { certificate = issuer.Sign(plan, mount.Default!), serial_number = "01" });
    }

    private CertificateTerms Terms(JsonNode body) =>
        GoDuration.TryParse($"{body["ttl"]}", out var life, out var error)
            ? new(++_serial, time.GetUtcNow(), time.GetUtcNow() + new[] { life.ToTimeSpan(), LifetimeMax }.Min())
            : throw new FormatException(error);

    private sealed class Mount
    {
        public Signer? Default { get; set; }

        public Signer? Next { get; set; }
    }
}
