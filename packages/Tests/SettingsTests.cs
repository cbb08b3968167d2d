using System.Collections.Concurrent;
using Microsoft.Extensions.Configuration;
using Praetor.Extensions.Configuration;

namespace Praetor.Packages.Tests;

public sealed class SettingsTests(AgentProcess agent) : IClassFixture<AgentProcess>, IDisposable
{
    private readonly KeyValueClient _keys = agent.Client.KeyValue;
    private readonly DirectoryInfo _directory = Directory.CreateTempSubdirectory();
    private readonly ConcurrentQueue<Exception> _errors = new();

    private string Copy => Path.Combine(_directory.FullName, "new/copy.json");

    public void Dispose() => _directory.Delete(recursive: true);

    // Winton#55, #58, #79, #128
    [Fact]
    public async Task Nested_prefix_follows_its_first_and_last_key()
    {
        await _keys.PutStringAsync("a/prod/app2/Other", "x");
        using var settings = Load("/a/prod/app/", it => it.Optional = true);
        await _keys.PutStringAsync("a/prod/app/app/Foo", "a/b");
        await Eventually.TrueAsync(() => settings["app:Foo"] == "a/b");
        await _keys.PutStringAsync("a/prod/app/app/Foo", "");
        await Eventually.TrueAsync(() => settings["app:Foo"] == "");
        await _keys.DeleteTreeAsync("a/prod/app/");
        await Eventually.TrueAsync(() => !settings.GetChildren().Any());
    }

    [Fact]
    public async Task Value_from_a_file_with_a_byte_order_mark_is_bound()
    {
        await _keys.PutStringAsync("bom/Size", "\uFEFF5");
        using var settings = Load("bom");
        Assert.Equal(5, settings.GetValue<int>("Size"));
    }

    // Winton#73
    [Theory]
    [InlineData("denied")]
    [InlineData("invalid")]
    public async Task Start_with_a_bad_response_takes_the_copy_and_keeps_it(string fault)
    {
        await _keys.PutStringAsync($"{fault}/Size", "5");
        Load(fault).Dispose();
        await _keys.PutStringAsync($"{fault}/Size", "ten");
        using (
            var settings = Load(
                fault,
                fault == "denied" ? it => it.Client.Token = "" : it => it.Validate = all => all.GetValue<int>("Size")
            )
        )
        {
            Assert.Equal("5", settings["Size"]);
        }

        Assert.Contains("5", await File.ReadAllTextAsync(Copy));
    }

    [Fact]
    public async Task Empty_server_does_not_replace_the_copy()
    {
        await _keys.PutStringAsync("empty/Size", "5");
        Load("empty").Dispose();
        await _keys.DeleteTreeAsync("empty/");
        Load("empty", it => it.Optional = true).Dispose();
        using var required = Load("empty");
        Assert.Equal("5", required["Size"]);
    }

    [Fact]
    public async Task Failed_write_of_the_copy_is_repeated()
    {
        await _keys.PutStringAsync("again/Size", "5");
        var obstacle = Directory.CreateDirectory(Copy);
        using var settings = Load("again");
        await Eventually.TrueAsync(() => !_errors.IsEmpty);
        obstacle.Delete();
        await Eventually.TrueAsync(() => File.Exists(Copy));
    }

    [Fact]
    public async Task Settings_stay_when_the_token_loses_its_permissions()
    {
        var permissions = await Permissions.CreateAsync(agent, """key_prefix "kept/" { policy = "read" }""");
        await _keys.PutStringAsync("kept/Size", "5");
        using var settings = Load("kept", it => it.Client.Token = permissions.Token);
        await permissions.ChangeAsync("");
        await Eventually.TrueAsync(async () =>
        {
            await _keys.PutStringAsync("kept/Other", $"{Guid.NewGuid()}");
            Assert.Equal("5", settings["Size"]);
            return _errors.Any(it => it is PraetorDeniedException { StatusCode: not null });
        });
    }

    [Theory]
    [InlineData("[null]")]
    [InlineData("""[{"Key":"a"}]""")]
    public async Task Watch_continues_after_a_malformed_response(string response)
    {
        await using var gateway = await Gateway.StartAsync(agent);
        gateway.HasChangeStream = false;
        gateway.Fault = it => it.Query.ContainsKey("index") ? Gateway.Respond(200, response, "2") : null;
        await _keys.PutStringAsync("nonsense/Size", "5");
        using var settings = Load("nonsense", it => it.Client.Addresses[0] = gateway.Address);
        await Eventually.TrueAsync(() => !_errors.IsEmpty);
        gateway.Fault = _ => null;
        await _keys.PutStringAsync("nonsense/Size", "6");
        await Eventually.TrueAsync(() => settings["Size"] == "6");
    }

    [Theory]
    [InlineData("Praetor/Address")]
    [InlineData("praetor:TokenFile")]
    [InlineData("ConnectionStrings/PRAETOR")]
    public async Task Key_cannot_steer_the_client(string key)
    {
        await _keys.PutStringAsync($"steer/{key}", "x");
        using var settings = Load("steer");
        Assert.Empty(settings.GetChildren());
        Assert.NotEmpty(_errors);
    }

    [Fact]
    public async Task Key_in_another_spelling_overrides_nothing_and_a_world_writable_cache_file_is_ignored()
    {
        await _keys.PutStringAsync("spelled/Db/Host", "good");
        Load("spelled").Dispose();
        await _keys.PutStringAsync("spelled/db:Host", "evil");
        using var settings = Load("spelled");
        Assert.Equal("good", settings["Db:Host"]);
        if (!OperatingSystem.IsWindows())
        {
            File.SetUnixFileMode(Copy, UnixFileMode.UserRead | UnixFileMode.OtherWrite);
            Assert.Throws<InvalidOperationException>(() => Load("spelled"));
        }
    }

    private ConfigurationRoot Load(string prefix, Action<PraetorConfigurationSource>? configure = null)
    {
        var source = new PraetorConfigurationSource(prefix)
        {
            Client = { Addresses = { agent.Address }, Token = AgentProcess.RootToken },
            CacheFile = Copy,
            LoadTimeout = Eventually.Limit,
            OnError = _errors.Enqueue,
        };
        configure?.Invoke(source);
        return new([source.Build(new ConfigurationBuilder())]);
    }
}
