using System.Text.Json;
using System.Text.Json.Nodes;
using Praetor.Acl.Jwt;
using Praetor.Foundation.Network;
using Praetor.Model.Acl;
using Praetor.Model.Json;
using Praetor.Platform.Ids;
using Praetor.Server.Acl.Login;
using Praetor.TestKit.Clocks;
using Praetor.TestKit.Logging;
using Praetor.TestKit.Network;
using Xunit;

namespace Praetor.Server.Tests.Login;

/// <summary>Makes validators with a simulated network and a clock that starts at <see cref="Now"/>.</summary>
internal sealed class ValidatorWorld
{
    /// <summary>In seconds, as claims have it.</summary>
    public const int Now = 1000;

    public ValidatorWorld() => Clock.Advance(TimeSpan.FromSeconds(Now));

    public TimerClock Clock { get; } = new();

    public SimulatedWeb Web { get; } = new();

    public LogRecorder Log { get; } = new();

    public LoginSeams Seams => new(Web, Clock, new RandomIdSource(), Log.CreateLogger(""));

    public static CancellationToken Cancel => TestContext.Current.CancellationToken;

    public IValidator Validator(string type, object config) => new Validators(Seams).Get(Method(type, config));

    public static AclAuthMethod Method(string type, object config) =>
        GoJson.Decode<AclAuthMethod>(
            JsonSerializer.SerializeToUtf8Bytes(
                new
                {
                    Name = "method",
                    type,
                    config,
                }
            )
        );

    /// <summary>
    /// The members of a value, replaced and extended by JSON members that are written with single quotes.
    /// </summary>
    public static JsonObject With(object value, string members)
    {
        var all = JsonSerializer.SerializeToNode(value)!.AsObject();
        foreach (var (name, member) in JsonNode.Parse($"{{{members.Replace('\'', '"')}}}")!.AsObject())
        {
            all[name] = member?.DeepClone();
        }

        return all;
    }

    public static WebReply Json(object body) => new(200, JsonSerializer.SerializeToUtf8Bytes(body));

    /// <summary>Asserts that the task is rejected for the reason, or succeeds if that is null.</summary>
    public static async Task EndsAsync(string? reason, Func<Task> act)
    {
        if (reason is null)
        {
            await act();
            return;
        }

        Assert.Contains(reason, (await Assert.ThrowsAsync<AuthMethodException>(act)).Message, StringComparison.Ordinal);
    }
}
