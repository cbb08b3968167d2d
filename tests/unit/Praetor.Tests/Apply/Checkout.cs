using System.Collections.Concurrent;
using System.Text;
using Praetor.Cli.Output;
using Praetor.Cli.Running;
using Praetor.Commands;
using Xunit;

namespace Praetor.Tests.Apply;

internal sealed record CommandResult(int Exit, string Text, IReadOnlyList<string> Writes)
{
    public CommandResult Expect(int exit, params string[] parts)
    {
        Assert.True(Exit == exit, $"The exit code is {Exit}, not {exit}:\n{Text}");
        Assert.All(
            parts,
            part => Assert.True(Text.Contains(part, StringComparison.Ordinal), $"No \"{part}\" in:\n{Text}")
        );
        return this;
    }

    public CommandResult ExpectNoWrite(int exit, params string[] parts)
    {
        Expect(exit, parts);
        Assert.Empty(Writes);
        return this;
    }
}

/// <summary>A temporary directory, and the commands that run on it. Every secret in a test contains <see cref="Secret"/>.</summary>
internal sealed class Checkout : IDisposable
{
    public const string Secret = "s3cr3t";

    /// <param name="covers">Without any, the directory has no <c>apply.hcl</c>.</param>
    public Checkout(params string[] covers)
    {
        if (covers.Length > 0)
        {
            With("apply.hcl", $"datacenter = \"dc1\"\ncovers = [\"{string.Join("\", \"", covers)}\"]\n");
        }
    }

    public string Root { get; } = Directory.CreateTempSubdirectory("apply-").FullName;

    public string Token { get; set; } = TestCluster.Root;

    /// <summary>Runs before each request. If it returns a response, the request is not sent.</summary>
    public Func<HttpRequestMessage, Task<HttpResponseMessage?>> Intercept { get; set; } =
        static _ => Task.FromResult<HttpResponseMessage?>(null);

    public string this[string path] => Path.Join(Root, path);

    public Checkout With(string path, string text)
    {
        Directory.CreateDirectory(Path.GetDirectoryName(this[path]) ?? Root);
        File.WriteAllText(this[path], text);
        return this;
    }

    public Checkout Without(string path)
    {
        File.Delete(this[path]);
        return this;
    }

    /// <summary>The path and the content of every file.</summary>
    public string Dump() =>
        string.Concat(
            Directory
                .GetFiles(Root, "*", SearchOption.AllDirectories)
                .Order(StringComparer.Ordinal)
                .Select(it => $"== {Path.GetRelativePath(Root, it)}\n{File.ReadAllText(it)}\n")
        );

    /// <param name="command">The words before the directory.</param>
    public async Task<CommandResult> RunAsync(TestCluster? cluster, string command)
    {
        using var output = new MemoryStream();
        using var error = new MemoryStream();
        using var network = new Recorder(this);
        var context = new CommandContext
        {
            Output = new CommandOutput(output),
            Error = new CommandOutput(error),
            Input = Stream.Null,
            Environment = name =>
                name switch
                {
                    "CONSUL_HTTP_TOKEN" => Token,
                    "CONSUL_HTTP_ADDR" => cluster?.Address ?? "agent.invalid:8500",
                    _ => null,
                },
            Program = "/usr/bin/praetor",
            Clock = TimeProvider.System,
            OnEndSignal = static _ => throw new NotSupportedException(),
            SyncFile = static _ => throw new NotSupportedException(),
            CreateBackupStore = static _ => throw new NotSupportedException(),
            CreateAwsBearerToken = static (_, _) => throw new NotSupportedException(),
            HandOver = static (_, _) => throw new NotSupportedException(),
            ExpandAddress = static _ => throw new NotSupportedException(),
            Network = network,
        };
        network.HasAgent = cluster is not null;
        var exit = await new CommandRunner(CommandLine.CreateTable()).RunAsync(
            context,
            [.. command.Split(' '), Root],
            TestContext.Current.CancellationToken
        );
        var text = Encoding.UTF8.GetString([.. output.ToArray(), .. error.ToArray()]);
        Assert.DoesNotContain(Secret, text, StringComparison.Ordinal);
        return new CommandResult(exit, text, [.. network.Writes]);
    }

    /// <summary>Applies the directory, and requires that no difference remains and that a second run sends no write.</summary>
    public async Task ConvergeAsync(TestCluster cluster)
    {
        (await RunAsync(cluster, "apply")).Expect(0);
        (await RunAsync(cluster, "diff")).ExpectNoWrite(0);
        (await RunAsync(cluster, "apply")).ExpectNoWrite(0);
    }

    public void Dispose() => Directory.Delete(Root, recursive: true);

    private sealed class Recorder(Checkout checkout) : DelegatingHandler(new SocketsHttpHandler { UseProxy = false })
    {
        public ConcurrentQueue<string> Writes { get; } = [];

        public bool HasAgent { get; set; }

        protected override async Task<HttpResponseMessage> SendAsync(
            HttpRequestMessage request,
            CancellationToken cancellationToken
        )
        {
            if (request.Method != HttpMethod.Get)
            {
                Writes.Enqueue($"{request.Method} {request.RequestUri?.AbsolutePath}");
            }

            if (await checkout.Intercept(request) is { } response)
            {
                return response;
            }

            Assert.True(HasAgent, $"The command has sent {request.RequestUri}.");
            return await base.SendAsync(request, cancellationToken);
        }
    }
}
