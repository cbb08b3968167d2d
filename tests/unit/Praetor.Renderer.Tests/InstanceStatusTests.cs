using System.Text.Json;
using Praetor.Renderer.Consul;
using Praetor.Renderer.Queries;
using Xunit;

namespace Praetor.Renderer.Tests;

public sealed class InstanceStatusTests
{
    /// <summary>Bug: a peer's instance in maintenance mode, and any unknown status, counted as passing.</summary>
    [Theory]
    [InlineData("passing,passing", "passing")]
    [InlineData("warning,passing", "warning")]
    [InlineData("critical,warning", "critical")]
    [InlineData("critical,maintenance", "maintenance")]
    [InlineData("passing,unknown", "critical")]
    [InlineData(",warning", "critical")]
    public void Only_passing_checks_make_an_instance_passing(string statuses, string expected)
    {
        var json = JsonSerializer.SerializeToUtf8Bytes(statuses.Split(',').Select(static it => new { Status = it }));
        var checks = JsonRecords.Parse(json, static it => JsonRecords.ReadList(ConsulTypes.Checks, it.Items()));

        Assert.Equal(expected, ConsulTypes.AggregateStatus(checks));
    }
}
