var builder = WebApplication.CreateBuilder(args);
builder.AddPraetor("storefront");
builder.Services.ConfigureHttpClientDefaults(http => http.AddStandardResilienceHandler());

var app = builder.Build();
app.MapGet("/", (HttpClient http) => http.GetStringAsync("http://orders/quote"));
app.Run();
