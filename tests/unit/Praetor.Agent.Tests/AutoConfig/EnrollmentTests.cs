using System.Text.Json;
using Microsoft.Extensions.Logging.Abstractions;
using Praetor.Acl.Tokens;
using Praetor.Agent.AutoConfig;
using Praetor.Agent.Tokens;
using Praetor.Foundation.Loops;
using Praetor.Foundation.Signing;
using Praetor.Foundation.Storage;
using Praetor.Foundation.Wire;
using Praetor.Model.AutoConfig;
using Praetor.Model.Mesh;
using Praetor.Model.Protos;
using Praetor.Model.Rpc;
using Praetor.ServerCalls;
using Praetor.TestKit.Configuration;
using Praetor.TestKit.Signing;
using Praetor.TestKit.Simulation;
using Xunit;

namespace Praetor.Agent.Tests.AutoConfig;

/// <summary>
/// When a client agent asks for its certificate, in simulated time. The test is the servers, whose leaves live for 100
/// minutes.
/// </summary>
public sealed class EnrollmentTests : IServerLink
{
    private const string Encrypts = "auto_encrypt { tls = true, dns_san = [\"a.example\"] }";
    private const string Configures = "auto_config { enabled = true, server_addresses = [\"s\"] }";

    private readonly SimWorld _world = new(1);
    private readonly SimulatedIssuer _issuer = new();
    private readonly MemoryDisk _disk = new();
    private readonly List<string> _signed = [];
    private readonly AgentTokens _tokens = new();
    private string _knownToken = "first";
    private string _signingKey;
    private ulong _rootsIndex = 1;
    private string _shown = "";
    private bool _isAway;
    private bool _rejectsShown;

    public EnrollmentTests() => _signingKey = _issuer.NewKey("ec", 256);

    private CertificateDetails Shown => _issuer.GetDetails(_shown);

    [Fact]
    public void With_auto_encrypt_the_start_waits_for_a_server_and_persists_nothing() =>
        Run(async () =>
        {
            _isAway = true;
            var starting = StartAsync(Encrypts);
            await PassAsync(minutes: 60);
            Assert.False(starting.IsCompleted);

            _isAway = false;
            await starting;
            Assert.InRange(_world.Now.TotalMinutes, 60, 60.6);
            Assert.Equal(["localhost", "a.example", "127.0.0.1", "::1"], Shown.Names.Dns.Concat(Shown.Names.Addresses));
            Assert.Empty(_disk.List(""));
        });

    [Fact]
    public void Certificate_is_renewed_by_its_age_and_after_a_rotation_over_the_usual_connection() =>
        Run(async () =>
        {
            await StartAsync(Encrypts);
            await PassAsync(minutes: 59);
            Assert.Single(_signed);
            await PassAsync(minutes: 32);
            Assert.Equal(2, _signed.Count);

            (_signingKey, _rootsIndex) = (_issuer.NewKey("ec", 256), 2);
            await PassAsync(minutes: 1);
            Assert.Equal(["AutoEncrypt.Sign", "ConnectCA.Sign", "ConnectCA.Sign"], _signed);
            Assert.Equal(_issuer.DerivePublicKey(_signingKey).Encoded, Shown.AuthorityKeyId);
        });

    [Fact]
    public void Agent_whose_certificate_is_rejected_retries_once_without_a_client_certificate() =>
        Run(async () =>
        {
            await StartAsync(Encrypts);
            _rejectsShown = true;
            await PassAsync(minutes: 20);
            Assert.Equal(["AutoEncrypt.Sign", "AutoEncrypt.Sign"], _signed);
        });

    [Fact]
    public void Certificate_that_expired_in_an_outage_is_replaced_when_the_servers_are_back() =>
        Run(async () =>
        {
            await StartAsync(Configures);
            _isAway = true;
            await PassAsync(minutes: 120);
            _isAway = false;
            await PassAsync(minutes: 1);
            Assert.True(Shown.Terms.NotAfter > _world.GetUtcNow());
        });

    [Theory]
    [InlineData("first", "second")]
    [InlineData("own", "own")]
    public void Auto_config_token_lost_in_a_restore_is_replaced_but_a_local_token_is_not(string before, string after) =>
        Run(async () =>
        {
            await StartAsync(Configures);
            _tokens.Set(AgentTokenKind.Agent, before);
            (_knownToken, _signingKey) = ("second", _issuer.NewKey("ec", 256));
            await PassAsync(minutes: 1);
            Assert.Equal(
                (_issuer.DerivePublicKey(_signingKey).Encoded, after),
                (Shown.AuthorityKeyId, _tokens[AgentTokenKind.Agent])
            );
        });

    [Theory]
    [InlineData("")]
    [InlineData("bind_addr = \"10.9.9.9\"")]
    public void Second_start_takes_the_renewed_certificate_from_the_disk_without_a_server(string change) =>
        Run(async () =>
        {
            await StartAsync(Configures);
            await PassAsync(minutes: 91);
            (var renewed, _shown, _isAway) = (_shown, "", true);

            var second = await StartAsync($"{Configures}\n{change}");
            Assert.Equal((renewed, 2UL, "a"), (_shown, Shown.Terms.Serial, second.Values?.NodeName));
        });

    [Theory]
    [InlineData("{")]
    [InlineData("""{"Config":{"NodeName":"other"}}""")]
    [InlineData("""{"Config":{"NodeName":"a"},"Certificate":{"CertPEM":"none"}}""")]
    public void File_that_cannot_be_used_is_replaced(string text) =>
        Run(async () =>
        {
            await ReplacedFile.WriteAsync(_disk, AutoConfigFile.Name, System.Text.Encoding.UTF8.GetBytes(text));
            await StartAsync(Configures);
            Assert.Equal(_shown, AutoConfigFile.Load(_disk)?.Certificate.CertPEM);
        });

    [Fact]
    public async Task Auto_config_file_of_Consul_is_read_and_rewritten_with_the_same_field_names()
    {
        using var recorded = new MemoryStream();
        await typeof(EnrollmentTests).Assembly.GetManifestResourceStream(AutoConfigFile.Name)!.CopyToAsync(recorded);
        await ReplacedFile.WriteAsync(_disk, AutoConfigFile.Name, recorded.ToArray());

        var response = AutoConfigFile.Load(_disk)!;
        await AutoConfigFile.WriteAsync(_disk, response);

        using var file = _disk.OpenRead(AutoConfigFile.Name);
        var written = new byte[file.Length];
        file.ReadAt(0, written);
        Assert.Equal(("c3", "127.0.0.1:8301"), (response.Certificate.Agent, response.Config.Gossip.RetryJoinLAN[0]));
        Assert.Empty(ListLeaves(written).Except(ListLeaves(recorded.ToArray())));
    }

    public async ValueTask<RpcResult<TReply>> CallAsync<TRequest, TReply>(
        RpcMethod<TRequest, TReply> method,
        TRequest request,
        CancellationToken cancellationToken
    )
    {
        await Task.Delay(TimeSpan.FromMilliseconds(1), _world, cancellationToken);
        var isFirst = AutoConfigMethods.Has(method);
        if (_isAway || (!isFirst && (_rejectsShown || Shown.Terms.NotAfter < _world.GetUtcNow())))
        {
            return new RpcError(RpcErrorCode.ServerUnreachable, "connection refused");
        }

        if (request is CASignRequest sign && sign.Token != _knownToken)
        {
            return RpcError.FromReply(WellKnownErrors.AclNotFound);
        }

        var root = new CARoot { Active = true, SigningKeyID = _issuer.DerivePublicKey(_signingKey).Encoded };
        var roots = new IndexedCARoots
        {
            Index = _rootsIndex,
            TrustDomain = "a.consul",
            Roots = [root],
        };
        object reply = request switch
        {
            CASignRequest it => Sign(method, it.CSR),
            AutoEncryptRequest it => new AutoEncryptReply { IssuedCert = Sign(method, it.CSR), ConnectCARoots = roots },
            AutoConfigRequest it => new AutoConfigResponse
            {
                Config = new()
                {
                    NodeName = it.Node,
                    ACL = new() { Tokens = new() { Agent = _knownToken } },
                },
                Certificate = AutoConfigForms.From(Sign(method, it.CSR)),
            },
            _ => roots,
        };
        return (TReply)reply;
    }

    /// <summary>Each name of a member, and each text or number after it.</summary>
    private static List<string> ListLeaves(byte[] json)
    {
        var reader = new Utf8JsonReader(json);
        var (leaves, name) = (new List<string>(), "");
        while (reader.Read())
        {
            name = reader.TokenType == JsonTokenType.PropertyName ? reader.GetString()! : name;
            leaves.Add(reader.TokenType == JsonTokenType.String ? $"{name}={reader.GetString()}" : name);
        }

        return leaves;
    }

    private IssuedCert Sign(RpcMethod method, string pem)
    {
        _signed.Add(method.Name);
        var request = _issuer.ParseRequest(pem);
        var terms = new CertificateTerms((ulong)_signed.Count, _world.GetUtcNow(), _world.GetUtcNow().AddMinutes(100));
        return new IssuedCert
        {
            CertPEM = _issuer.Sign(
                new(CertificateRole.Leaf, request.Key, request.Names, terms),
                new Signer(_signingKey, null)
            ),
            ValidAfter = GoTime.From(terms.NotBefore),
            ValidBefore = GoTime.From(terms.NotAfter),
        };
    }

    private async Task<Enrollment> StartAsync(string keys)
    {
        var outcome = new ScriptedMachine().Load(
            "-data-dir=/d",
            "-node=a",
            "-hcl",
            keys,
            "-hcl",
            "tls { defaults { ca_file = \"ca\" } }"
        );
        var enrollment = new Enrollment(
            outcome.Config!,
            new EnrollmentSeams
            {
                Servers = _ => Task.FromResult<IReadOnlyList<IServerLink>>([this]),
                IntroToken = static () => "jwt",
                Use = (pem, _, _, _) => _shown = pem,
                Disk = _disk,
                Certificates = _issuer,
                Time = _world,
                Jitter = new Jitter(new Random(1)),
                Loggers = NullLoggerFactory.Instance,
            }
        );
        await enrollment.StartAsync(static () => { }, default);
        _tokens.Set(AgentTokenKind.Agent, _knownToken);
        var tokens = new AgentTokenStore(_tokens, disk: null, NullLogger<AgentTokenStore>.Instance);
        // They end with the world.
        _ = Task.WhenAll(tokens.RunAsync(default), enrollment.RunAsync(this, tokens, new(_world), default));
        return enrollment;
    }

    private Task PassAsync(int minutes) => Task.Delay(TimeSpan.FromMinutes(minutes), _world);

    private void Run(Func<Task> test) => _world.Run(test, TimeSpan.FromDays(1));
}
