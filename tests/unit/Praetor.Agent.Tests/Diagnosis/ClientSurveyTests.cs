using System.Net;
using Praetor.Agent.Diagnosis;
using Praetor.Foundation.Limits;
using Praetor.TestKit.Clocks;
using Xunit;

namespace Praetor.Agent.Tests.Diagnosis;

public sealed class ClientSurveyTests
{
    private readonly TimerClock _clock = new();
    private readonly FairQueue _queue;

    public ClientSurveyTests() =>
        _queue = new FairQueue(2, new MemoryAccount(heapBytes: 1 << 30, buffersMax: 0), _clock)
        {
            Identify = static (token, _) => ClientId.FromToken(token),
        };

    [Fact]
    public async Task Token_with_many_vital_requests_leads_with_the_rate_of_the_last_period()
    {
        await SendAsync("renewer", 1300);
        for (var i = 0; i < 30; i++)
        {
            await SendAsync($"other{i}", 10);
        }

        EndPeriod(seconds: 10);
        var clients = ClientSurvey.Read(_queue).Clients ?? [];
        Assert.Equal(20, clients.Count);
        Assert.Equal(
            ("renewer", 130, "127.0.0.1"),
            (clients[0].AccessorID, clients[0].RequestsPerSecond, clients[0].Address)
        );

        await SendAsync("renewer", 30);
        EndPeriod(seconds: 15);
        Assert.Equal(2, Assert.Single(ClientSurvey.Read(_queue).Clients ?? []).RequestsPerSecond);
    }

    [Fact]
    public async Task Client_with_one_expensive_request_is_listed_with_the_time_of_that_period_alone()
    {
        foreach (var (seconds, percent) in new[] { (4, 40.0), (1, 10.0) })
        {
            for (var i = 0; i < 30; i++)
            {
                await SendAsync($"other{i}", 10);
            }

            var client = _queue.GetClient("expensive", IPAddress.Loopback);
            Assert.Null(await client.AdmitAsync(RequestKind.Read));
            await client.RunAsync(RequestKind.Read, seconds, WorkAsync, close: null);
            EndPeriod(10 - seconds);

            var last = ClientSurvey.Read(_queue).Clients?[^1];
            Assert.Equal(("expensive", percent), (last?.AccessorID, last?.ProcessorPercent));
        }

        ValueTask WorkAsync(int seconds)
        {
            _clock.Advance(TimeSpan.FromSeconds(seconds));
            return ValueTask.CompletedTask;
        }
    }

    private void EndPeriod(int seconds)
    {
        _clock.Advance(TimeSpan.FromSeconds(seconds));
        _queue.Age();
    }

    private async Task SendAsync(string token, int count)
    {
        for (var i = 0; i < count; i++)
        {
            Assert.Null(await _queue.GetClient(token, IPAddress.Loopback).AdmitAsync(RequestKind.Exempt));
        }
    }
}
