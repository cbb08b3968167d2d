using Microsoft.Extensions.Options;

var builder = WebApplication.CreateBuilder(args);
builder.AddPraetor("orders");
builder.Configuration.AddPraetor("shop");
builder.Services.Configure<Prices>(builder.Configuration.GetSection("Prices"));

var app = builder.Build();
app.MapGet(
    "/quote",
    (IOptionsMonitor<Prices> prices) => $"{100 - prices.CurrentValue.Discount} EUR from process {Environment.ProcessId}"
);
app.Run();

internal sealed class Prices
{
    public int Discount { get; set; }
}
