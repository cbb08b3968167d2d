using System.Text.Json;
using System.Text.Json.Nodes;
using Praetor.EndToEnd.Processes;
using Praetor.EndToEnd.Tls;

namespace Praetor.EndToEnd.Login;

/// <summary>A server with access control, and the simulated providers of providers.mjs.</summary>
public sealed class LoginCluster : IAsyncLifetime
{
    internal const string Management = "7b0c1d52-64a1-4c0e-9d55-0f3a8c1e2b47";

    private CertificateFiles? _certificates;
    private Program? _providers;

    internal AgentProcess Agent { get; } =
        new(static _ => new JsonObject
        {
            ["acl"] = new JsonObject
            {
                ["enabled"] = true,
                ["default_policy"] = "deny",
                ["tokens"] = new JsonObject { ["initial_management"] = Management },
            },
        });

    internal int KubernetesPort { get; } = Ports.Free();

    internal int AwsPort { get; } = Ports.Free();

    /// <summary>The CA of the Kubernetes API server, as PEM.</summary>
    internal string CA { get; private set; } = "";

    public async ValueTask InitializeAsync()
    {
        _certificates = await CertificateFiles.CreateAsync();
        await _certificates.RunAsync("cert", "create", "-server");
        CA = await File.ReadAllTextAsync(_certificates.CA);
        _providers = Program.Start(
            "node",
            [
                "tests/end-to-end/Praetor.EndToEnd/Login/providers.mjs",
                $"{KubernetesPort}",
                $"{AwsPort}",
                _certificates.GetPath("dc1-server-consul-0"),
                _certificates.GetPath("dc1-server-consul-0-key"),
            ],
            Repository.Root
        );
        Agent.Http.DefaultRequestHeaders.Add("X-Consul-Token", Management);
        await Agent.StartAsync();
        await _providers.WritesAsync("listening");
    }

    public async ValueTask DisposeAsync()
    {
        await Agent.DisposeAsync();
        await (_providers?.DisposeAsync() ?? ValueTask.CompletedTask);
        _certificates?.Dispose();
    }

    /// <summary>Writes an auth method with one rule that binds a service identity, and returns its name.</summary>
    internal async Task<string> AddMethodAsync(string type, object config, (string Selector, string BindName) rule)
    {
        var name = $"{type}-{Guid.NewGuid():N}";
        await Agent.PutAsync(
            "/v1/acl/auth-method",
            JsonSerializer.Serialize(
                new
                {
                    name,
                    type,
                    config,
                }
            )
        );
        await Agent.PutAsync(
            "/v1/acl/binding-rule",
            JsonSerializer.Serialize(
                new
                {
                    AuthMethod = name,
                    BindType = "service",
                    rule.Selector,
                    rule.BindName,
                }
            )
        );
        return name;
    }

    internal string GetSinkPath(string method) => Path.Combine(Agent.DirectoryPath, method, "token");

    internal Program StartLogin(string method, params string[] flags) =>
        Program.Start(
            Repository.Binary,
            [
                "login",
                $"-http-addr=127.0.0.1:{Agent.HttpPort}",
                $"-method={method}",
                $"-token-sink-file={GetSinkPath(method)}",
                .. flags,
            ],
            environment: new Dictionary<string, string> { ["BROWSER"] = "true" }
        );

    /// <summary>
    /// Waits for a login: <c>service NAME.</c> with the identity of the token in its sink, or its error.
    /// </summary>
    internal async Task<string> OutcomeAsync(string method, Program login)
    {
        await login.ExitedAsync(TimeSpan.FromMinutes(2));
        if (login.ExitCode != 0)
        {
            Assert.False(File.Exists(GetSinkPath(method)));
            return login.Errors;
        }

        var token = Assert.Single((await Agent.GetJsonAsync($"/v1/acl/tokens?authmethod={method}")).AsArray())!;
        Assert.Equal((string?)token["SecretID"], await File.ReadAllTextAsync(GetSinkPath(method)));
        return $"service {token["ServiceIdentities"]![0]!["ServiceName"]}.";
    }
}
