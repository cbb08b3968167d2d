using System.Text.Json.Nodes;
using Praetor.Registrator.Containers;
using Xunit;

namespace Praetor.Registrator.Tests;

/// <summary>Numbers in names are issues of gliderlabs/registrator.</summary>
public sealed class ComparisonTests
{
    private const string Id = "dock-1:plain:80";

    private static readonly Container Plain = Scene.ReadContainer("plain");

    [Fact]
    public void Service_of_a_container_that_has_exited_is_removed_whatever_its_ID_issue_193()
    {
        var scene = new Scene();
        scene.Run(Scene.ReadContainer("named"));
        Assert.Equal("+shop-1", scene.Round());

        (scene.Containers, scene.Machine) = (new(), scene.Machine with { HostName = "recreated" });

        Assert.Equal("", scene.Round(inspects: false));
        Assert.Equal("-shop-1", scene.Round());
    }

    [Fact]
    public void Container_list_repairs_a_missed_event_issue_325()
    {
        var scene = Running(Plain);

        scene.Containers.Compare([]);

        Assert.Equal($"-{Id}", scene.Round());
    }

    [Fact]
    public void Lost_service_or_check_is_registered_again_issue_81()
    {
        var scene = Running(With(("check_tcp", "true")));

        scene.Checks.Clear();
        Assert.Equal($"+{Id}", scene.Round());
        scene.Services.Clear();
        Assert.Equal($"+{Id}", scene.Round());
    }

    [Fact]
    public void Changed_service_keeps_the_status_of_its_check_issue_153()
    {
        var scene = Running(With(("check_tcp", "true"), ("check_initial_status", "passing")));
        scene.Checks[$"service:{Id}"] = new() { Status = "warning" };

        scene.Machine = scene.Machine with { ResolvedAddress = "192.0.2.11" };

        Assert.Equal($"+{Id}", scene.Round());
        Assert.Equal("warning", scene.Checks[$"service:{Id}"].Status);
    }

    [Fact]
    public void Container_of_the_same_name_does_not_inherit_the_check()
    {
        var scene = Running(With(("check_tcp", "true")));

        scene.Containers.Learn(Plain.Id, null);
        scene.Run(Plain with { Id = new string('a', 64) });

        Assert.Equal($"-{Id} +{Id}", scene.Round());
        Assert.Empty(scene.Checks);
    }

    [Fact]
    public void Container_is_registered_once_it_has_an_address_issue_710()
    {
        var scene = Running(Plain with { Addresses = [] }, "-internal");
        Assert.Empty(scene.Services);

        scene.Run(Plain);

        Assert.Equal($"+{Id}", scene.Round());
    }

    [Theory]
    [InlineData("0123456789ab", "192.0.2.10")]
    [InlineData("dock-1", "172.17.0.2")]
    [InlineData("dock-1", "")]
    public void Node_address_is_used_if_the_host_name_resolves_badly_issue_228(string hostName, string resolved)
    {
        var scene = new Scene();
        scene.Machine = scene.Machine with { HostName = hostName, ResolvedAddress = resolved };
        scene.Run(With(("check_tcp", "true")));

        scene.Round();

        var sent = Assert.Single(scene.Sent.Values);
        Assert.Equal(("", "192.0.2.99:8081"), ((string?)sent["Address"], (string?)sent["Check"]!["TCP"]));
        Assert.Contains("-ip", Assert.Single(scene.Notes), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("", "", "10.0.0.1")]
    [InlineData("b", "", "10.0.0.2")]
    [InlineData("b", "c", "fd00::3")]
    [InlineData("absent", "", "10.0.0.1")]
    public void Network_is_chosen_by_setting_and_then_by_flag_issue_291(string flag, string setting, string address)
    {
        var container = With(("network", setting)) with
        {
            Addresses = [("a", "10.0.0.1"), ("b", "10.0.0.2"), ("c", "fd00::3")],
        };

        Assert.Equal(address, Running(container, "-internal", "-network", flag).Services[Id].Address);
    }

    [Fact]
    public void Container_that_shares_the_network_of_another_container_uses_its_address()
    {
        var scene = Running(
            Plain with
            {
                NetworkMode = "container:not-published",
                Addresses = [],
                Ports = [new(80, IsUdp: false) { IsDirect = true, IsExposed = true }],
            }
        );

        scene.Run(Scene.ReadContainer("not-published"));
        scene.Round();

        Assert.Equal("172.17.0.2", scene.Services[Id].Address);
    }

    [Theory]
    [InlineData("on-stop", "", 15, true)]
    [InlineData("on-stop", "", 9, true)]
    [InlineData("on-stop", "SIGQUIT", 3, true)]
    [InlineData("on-stop", "3", 3, true)]
    [InlineData("on-stop", "", 1, false)]
    [InlineData("on-stop", "", 3, false)]
    [InlineData("always", "", 15, false)]
    public void Stop_signal_deregisters_the_service_and_it_returns_if_the_container_keeps_running_issues_127_and_248(
        string when,
        string stopSignal,
        int signal,
        bool removes
    )
    {
        var container = Plain with { StopSignal = stopSignal };
        var scene = Running(container, "-deregister", when);

        scene.Containers.Observe(new ContainerEvent.Signalled(Plain.Id, signal), default);
        scene.Run(container);

        Assert.Equal(removes ? $"-{Id}" : "", scene.Round(seconds: 119));
        Assert.Equal(removes ? $"+{Id}" : "", scene.Round(seconds: 120));
    }

    [Theory]
    [InlineData("on-success", 0, false)]
    [InlineData("on-success", 3, true)]
    [InlineData("on-success", 143, false)]
    [InlineData("never", 0, true)]
    public void Exit_code_decides_whether_the_service_stays_until_the_cleanup_issue_128(
        string when,
        int exitCode,
        bool keeps
    )
    {
        var scene = Running(Plain, "-deregister", when, "-cleanup");

        scene.Containers.Observe(new ContainerEvent.Ended(Plain.Id, exitCode), default);
        scene.Containers.Learn(Plain.Id, null);

        Assert.Equal(keeps ? "" : $"-{Id}", scene.Round());
        Assert.Equal(keeps ? $"-{Id}" : "", scene.Round(sweeps: true));
    }

    [Fact]
    public void Health_status_of_the_engine_is_reported_when_it_changes_issue_578()
    {
        var scene = new Scene();
        var container = scene.Run(With(("check_docker", "true")) with { Health = "starting" });
        Assert.Equal($"+{Id} {Id}=critical", scene.Round());
        Assert.Equal("", scene.Round());

        scene.Run(container with { Health = "healthy" });

        Assert.Equal($"{Id}=passing", scene.Round());
    }

    [Fact]
    public void New_name_of_a_container_counts_from_its_next_start()
    {
        var scene = Running(Plain);

        scene.Run(Plain with { Name = "other" });
        Assert.Equal("", scene.Round());
        scene.Run(Plain with { Name = "other", StartedAt = Plain.StartedAt.AddSeconds(1) });
        Assert.Equal($"-{Id} +dock-1:other:80", scene.Round());
    }

    [Fact]
    public void Newer_of_two_containers_with_one_service_id_has_the_service_while_it_runs()
    {
        var older = With(("id", "web"));
        var scene = Running(older);

        var newer = scene.Run(older with { Id = new string('f', 64), StartedAt = older.StartedAt.AddSeconds(1) });
        Assert.Equal("+web", scene.Round());
        scene.Containers.Observe(new ContainerEvent.Ended(newer.Id, 0), default);
        Assert.Equal("+web", scene.Round());
        Assert.StartsWith(older.Id, scene.Services["web"].Meta!["registrator"], StringComparison.Ordinal);
    }

    [Fact]
    public void Only_the_services_of_the_old_registrator_are_taken_over()
    {
        var scene = new Scene();
        scene.Run(Plain);
        scene.Run(Scene.ReadContainer("named"));
        scene.Run(Plain with { Id = new string('a', 64), Image = "gliderlabs/registrator", IsRunning = false });
        scene.Run(Plain with { Id = new string('b', 64), IsRunning = false });
        string[] others = ["bbbbbbbbbbbb:app:80", "cccccccccccc:app:80", "dock-1:web", "dock-2:gone:80", "web"];
        foreach (var id in others.Concat([Id, "dock-1:gone:53:udp", "aaaaaaaaaaaa:plain:80"]))
        {
            scene.Hold(id);
        }

        scene.Hold("shop-1", "shop");

        Assert.Equal($"-aaaaaaaaaaaa:plain:80 -dock-1:gone:53:udp +{Id} +shop-1", scene.Round(sweeps: true));
    }

    [Theory]
    [InlineData("Cmd", "registrator")]
    [InlineData("Entrypoint", "/usr/local/bin/registrator")]
    public void Registrator_does_not_register_the_ports_of_its_own_image(string field, string program)
    {
        var inspection = Scene.Recorded["host-network"]["inspect"]!.DeepClone();
        inspection["Config"]![field] = new JsonArray(program, "consul://");

        Assert.Empty(Running(Container.FromInspection(Scene.ToEngineJson(inspection))).Services);
    }

    [Fact]
    public void Service_with_the_same_name_and_port_is_taken_over_only_at_the_start()
    {
        var scene = new Scene();
        scene.Hold("shop-1", "shop");
        scene.Run(Scene.ReadContainer("named"));

        Assert.Equal("", scene.Round());
    }

    [Theory]
    [InlineData("/lead")]
    [InlineData("a//b")]
    [InlineData("a/../b")]
    [InlineData("a\nb")]
    public void Service_ID_is_rejected_if_it_would_be_impossible_to_deregister(string id) =>
        Assert.Empty(Running(With(("id", id))).Services);

    [Fact]
    public void Path_of_a_check_cannot_name_another_host() =>
        Assert.Equal(
            "192.0.2.10",
            new Uri((string)Running(With(("check_http", "@other/"))).Sent[Id]["Check"]!["HTTP"]!).Host
        );

    [Fact]
    public void Service_of_another_program_is_not_replaced()
    {
        var scene = new Scene();
        scene.Hold("shop-1", "database", 5432);
        scene.Run(Scene.ReadContainer("named"));

        Assert.Equal("", scene.Round(sweeps: true));
        Assert.Contains("another program", Assert.Single(scene.Notes), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("engine:dock-2:/var/lib/docker", false, "")]
    [InlineData("engine:renamed:/var/lib/docker", true, $"-{Id}")]
    [InlineData("second", true, "")]
    public void Service_of_another_owner_is_removed_only_if_the_node_was_renamed(
        string owner,
        bool hasContainer,
        string changes
    )
    {
        var scene = Running(Plain);

        scene.Machine = scene.Machine with { Owner = owner };
        scene.Containers.Learn(Plain.Id, hasContainer ? Plain with { IsRunning = false } : null);

        Assert.Equal(changes, scene.Round(sweeps: true));
    }

    private static Container With(params (string, string)[] settings) => Plain with { Settings = settings };

    private static Scene Running(Container container, params string[] flags)
    {
        var scene = new Scene(flags);
        scene.Run(container);
        scene.Round();
        return scene;
    }
}
