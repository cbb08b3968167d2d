using Praetor.Client;

var builder = WebApplication.CreateBuilder(args);
builder.AddPraetor("worker");
builder.Services.AddSingleton<Invoicing>().AddHostedService(it => it.GetRequiredService<Invoicing>());

var app = builder.Build();
app.MapGet("/", (Invoicing invoicing) => invoicing.Role);
app.Run();

internal sealed class Invoicing(LockClient locks) : BackgroundService
{
    public string Role { get; private set; } = "standby";

    protected override Task ExecuteAsync(CancellationToken stoppingToken) =>
        locks.RunAsLeaderAsync("locks/invoicing", LeadAsync, cancellationToken: stoppingToken);

    private async Task LeadAsync(Lease lease, CancellationToken lost)
    {
        Role = "leader";
        try
        {
            // Work that only one process may do belongs here. Check lease.IsHeld before each action.
            await Task.Delay(Timeout.Infinite, lost);
        }
        finally
        {
            Role = "standby";
        }
    }
}
